/** Wraps test variables so that they can be read by name but not enumerated, as in a real run. */
export const vars = (given: object): never =>
  new Proxy(given, {
    ownKeys: () => {
      throw new Error('a function must not copy all variables')
    },
  }) as never
