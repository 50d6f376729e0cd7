import { fail, ok, type Result } from '../base/Result.ts';
import { shorten } from '../base/shorten.ts';
import type { RequestError } from '../protocol/messages.ts';

/** Words of a question that cannot be followed. It never leaves this folder: `reading` makes a refusal of it. */
export class InputError extends Error {
  readonly refusal: RequestError;

  constructor(code: string, text: string, params: RequestError['params'] = {}) {
    super(text);
    this.refusal = { code, text, params };
  }
}

export function reading<T>(read: () => T): Result<T, RequestError> {
  try {
    return ok(read());
  } catch (thrown) {
    if (thrown instanceof InputError) return fail(thrown.refusal);
    throw thrown;
  }
}

/** The value of a check that others made. */
export function taken<T>(checked: Result<T, RequestError>): T {
  if (checked.ok) return checked.value;
  throw new InputError(checked.error.code, checked.error.text, checked.error.params);
}

/** What somebody typed, short enough for a sentence. */
export function shortened(text: string): string {
  return shorten(text, 60);
}
