/**
 * Runs a request's code. A request is a pure function of the results that it has received, so the
 * world stores only those, and a copy of the world rebuilds the request by running it again.
 */
import { APPLICATION_LIMITS } from '../../../protocol/Application.ts';
import type { Request } from '../ApplicationState.ts';
import { Invocation, lineOf, type Answer, type Message } from './Invocation.ts';
import { readCall, type ProgramCall } from './readCall.ts';

export class RequestInvocation extends Invocation {
  readonly calls: { readonly call: ProgramCall; readonly line: number | null }[] = [];
  protected readonly stepLimit = 'steps';
  private chars = 0;
  private received = 0;

  /** Passes on the results that the program has not seen yet. */
  catchUp({ results }: Request): void {
    for (const { index, json, wallMs } of results.slice(this.received)) {
      this.chars += json.length;
      if (this.chars > APPLICATION_LIMITS.dataChars)
        this.exceed('dataChars', this.calls[index]?.line);
      if (this.fatal !== null) return;
      this.nowMs = wallMs;
      this.received++;
      this.resume(json);
    }
  }

  protected answer(message: Message, json: string): Answer {
    const line = lineOf(message);
    const { stack } = message;
    this.chars += json.length - (typeof stack === 'string' ? stack.length : 0);
    if (this.chars > APPLICATION_LIMITS.dataChars) return this.exceed('dataChars', line);
    if (this.calls.length >= APPLICATION_LIMITS.calls) return this.exceed('calls', line);
    const call = readCall(message);
    if (typeof call === 'string') return { error: call };
    return { value: this.calls.push({ call, line }) - 1 };
  }
}

/** Fast path: a request's interpreter is kept between its results. */
const invocations = new WeakMap<Request, RequestInvocation>();

/** Runs a request until it waits for further results. */
export function runRequest(source: string, request: Request): RequestInvocation {
  let invocation = invocations.get(request);
  if (invocation?.isKept !== true) {
    const { number, instance, seed, startWallMs } = request;
    invocation = new RequestInvocation();
    invocations.set(request, invocation);
    invocation.nowMs = startWallMs;
    const about = { number, instance: instance + 1 };
    invocation.start(source, seed, { entry: number === 0 ? 'setup' : 'request', about });
  }
  invocation.catchUp(request);
  return invocation;
}

export function releaseInterpreter(request: Request): void {
  invocations.get(request)?.release();
}
