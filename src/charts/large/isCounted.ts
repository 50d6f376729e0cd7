/**
 * Time after which the display treats a candidate with too few votes as having lost the election.
 * Votes normally arrive much sooner.
 */
const COUNTED_US = 2_000_000;

/**
 * Whether all votes requested at `askedAtUs` should have arrived. Redis itself keeps the election
 * open for two node timeouts.
 */
export function isCounted(askedAtUs: number, nowUs: number): boolean {
  return nowUs - askedAtUs > COUNTED_US;
}
