/** The switch TSPLAY_SLOW=1 adds the files of test/slow/, and gives some tests more inputs. It must not change an assertion. */
export const isSlow = process.env.TSPLAY_SLOW === '1'
