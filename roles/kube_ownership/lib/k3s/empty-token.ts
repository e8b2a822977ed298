import { type Problem, refusal } from 'tsplay/kit'

export const tokenCopies =
  'Other servers and each backup have that file. Agents have the token that they joined with in /etc/rancher/k3s/config.yaml'

export const emptyTokenProblem = (host: string, file: string): Problem =>
  refusal(
    `${file} on ${host} is empty, but k3s needs that token to start, to join nodes and to decrypt backups`,
    `Write the token into the file before k3s stops. ${tokenCopies}`,
  )
