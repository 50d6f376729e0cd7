/** Works on the requests `run.diagnose` and `run.survey` in slices, and tells what is known whenever it is more. */
import { fail, ok } from '../base/Result.ts';
import type { Answer, ToPage, RequestError } from '../protocol/messages.ts';
import { tooLargeToTry } from '../analysis/tooLargeToTry.ts';
import type { Engine } from '../engine/Engine.ts';
import type { HostPort } from './HostPort.ts';
import { diagnose } from '../analysis/diagnosis/diagnose.ts';
import { analyzeSingleFailures } from '../analysis/diagnosis/singleFailures.ts';
import type { Steps, WhatIfRun } from '../analysis/diagnosis/WhatIfRun.ts';

export type DiagnosisRequest = 'run.diagnose' | 'run.survey';
export type RunnerPort = Pick<HostPort, 'post' | 'nowMs' | 'schedule'>;

const REPLACED: RequestError = { code: 'replaced', text: 'The same was asked for again since.' };

export class DiagnosisRunner {
  private readonly engine: Engine;
  private readonly port: RunnerPort;
  private readonly sliceMs: number;
  /** The latest question of each kind counts: a page that asks again has done something meanwhile. */
  private readonly latest = new Map<DiagnosisRequest, Steps<void>>();

  /** @param sliceMs how long everybody else on this thread may be kept waiting */
  constructor(engine: Engine, port: RunnerPort, sliceMs: number) {
    this.engine = engine;
    this.port = port;
    this.sliceMs = sliceMs;
  }

  begin(
    name: DiagnosisRequest,
    run: WhatIfRun,
    atUs: number,
    reply: (answer: Answer<null>) => void,
  ): void {
    const refusal = tooLargeToTry(run.setup.processes.length);
    if (refusal !== null) return reply(fail(refusal));
    const post = (message: ToPage): void => this.port.post(message, []);
    const steps =
      name === 'run.diagnose'
        ? diagnose(this.engine, run, atUs, (payload) =>
            post({ kind: 'event', name: 'diagnosis', payload }),
          )
        : analyzeSingleFailures(this.engine, run, atUs, (payload) =>
            post({ kind: 'event', name: 'survey', payload }),
          );
    this.latest.set(name, steps);
    this.workOn(name, steps, reply);
  }

  /** Nobody waits for an answer any more. */
  close(): void {
    this.latest.clear();
  }

  private workOn(
    name: DiagnosisRequest,
    steps: Steps<void>,
    reply: (answer: Answer<null>) => void,
  ): void {
    if (this.latest.get(name) !== steps) return reply(fail(REPLACED));
    const { port } = this;
    const sliceEndMs = port.nowMs() + this.sliceMs;
    try {
      while (steps.next().done !== true)
        if (port.nowMs() >= sliceEndMs)
          return port.schedule(0, () => this.workOn(name, steps, reply));
      reply(ok(null));
    } catch (thrown) {
      const claim = thrown instanceof Error ? thrown.message : String(thrown);
      reply(fail({ code: 'tryFailed', text: `This run cannot be tried: ${claim}.` }));
    }
  }
}
