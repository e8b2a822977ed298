/** The arguments of `npm run test:real` and `npm run test:compare`, which test/run.ts passes on. */
export const testArguments: string[] = JSON.parse(process.env.TSPLAY_TEST_ARGUMENTS ?? '[]')
