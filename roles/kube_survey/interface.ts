export interface Params {
  kube_is_first_survey?: boolean
  kube_survey_facts?: readonly string[] | null
  /** Continues the message "no server answers". Default: nothing. */
  kube_answer_needed?: string
  kube_key_host: string | null
}

export interface Inputs {
  /** Whether the command saves a plan, or compares one. */
  tsplay_needs_key: boolean
  /** Whether the command prints only the summary `Result`. */
  tsplay_result: boolean
}
