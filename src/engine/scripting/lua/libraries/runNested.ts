/**
 * Recursion over nested data without the JavaScript stack, whose size differs between browsers. A generator yields
 * another generator where it would call it, and is resumed with that one's result.
 */
export type Nested<T> = Generator<Nested<T>, T, T>;

/** Runs the generators. An error thrown by one of them ends all. */
export function runNested<T>(outermost: Nested<T>): T {
  const callers: Nested<T>[] = [];
  let running = outermost;
  let step = running.next();
  for (;;) {
    if (step.done !== true) {
      callers.push(running);
      running = step.value;
      step = running.next();
      continue;
    }
    const caller = callers.pop();
    if (caller === undefined) return step.value;
    running = caller;
    step = running.next(step.value);
  }
}
