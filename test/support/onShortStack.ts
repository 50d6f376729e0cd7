/**
 * Runs a function with most of the stack already in use.
 *
 * `call(...values)` puts its values on the stack, and how many fit depends on the thread: a test
 * worker has four times the stack of the bridge's thread. With little stack left, a call that could
 * overflow in production overflows here with far fewer arguments.
 */

/** One stack frame's arguments, of eight bytes each. */
const FRAME = Array.from({ length: 2_000 }, () => 0);

/** The number of frames left for `run`: enough for ordinary calls, but not for 20,000 arguments. */
const LEFT = 8;

export function onShortStack(run: () => void): void {
  let fitting = 0;
  let tooMany = 1;
  while (fits(tooMany)) tooMany *= 2;
  while (tooMany - fitting > 1) {
    const middle = (fitting + tooMany) >> 1;
    if (fits(middle)) fitting = middle;
    else tooMany = middle;
  }
  deeper(fitting - LEFT, run);
}

function fits(frames: number): boolean {
  try {
    deeper(frames, () => undefined);
    return true;
  } catch {
    return false;
  }
}

function deeper(frames: number, run: () => void, ..._ballast: number[]): void {
  if (frames === 0) run();
  else deeper(frames - 1, run, ...FRAME);
}
