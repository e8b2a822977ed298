/** True in `npm run test:all`, where the lab tests add slow cases, more shells and more hosts to those that CI runs. */
export const isNightly = process.env.TSPLAY_NIGHTLY === '1'
