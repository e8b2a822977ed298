import { type Problem, refusal } from 'tsplay/kit'

export const tokenCopies =
  'Other servers and each backup have that file. cred/passwd beside it has the token too, as the password of the user server'

export const emptyTokenProblem = (host: string, file: string): Problem =>
  refusal(
    `${file} on ${host} is empty, but k3s needs that token to start, to join nodes and to decrypt backups`,
    `Write the token into the file before k3s stops. ${tokenCopies}`,
  )
