/** A time-out that answers as slow as these do not run into, ms: several of them, in whole seconds. */
export function patienceMs(answerMs: number): number {
  return Math.ceil((answerMs * 5) / 1_000) * 1_000;
}
