import { z } from 'tsplay'
import { text } from 'tsplay/kit'

/** An `Identity` or null, as the argument of a module. */
export const identityArgument = z
  .object({
    ca: text.describe('The digest of the CA.'),
    related: z.array(text).describe('The digests of its chain and of former CAs.'),
  })
  .nullable()
