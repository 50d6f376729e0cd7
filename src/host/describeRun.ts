import type { RunOpened } from '../protocol/messages.ts';
import type { Session } from './Session.ts';

/** Builds the initial description of an opened run for the page. */
export function describe(session: Session): RunOpened {
  const { run, publisher } = session;
  return { setup: run.setup, summary: publisher.summarize(), nowUs: run.nowUs };
}
