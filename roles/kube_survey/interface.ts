export interface Params {
  kube_is_first_survey?: boolean
  kube_survey_facts?: readonly string[] | null
  /** Continues the message "no server answers". Default: nothing. */
  kube_answer_needed?: string
}
