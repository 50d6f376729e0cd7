/**
 * Exports a simulation that serves real clients as a link or a file. The data that those clients
 * sent is stored as ordinary inputs, so the web UI can reproduce the run exactly. Links and files
 * end up in CI logs, so they have placeholders for the passwords.
 */
import { fail, ok, type Result } from '../../../model/base/Result.ts';
import { INPUTS_MAX, RUN_US_MAX } from '../../../model/protocol/limits.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import type { RunOutcome } from '../../../model/protocol/RunOutcome.ts';
import { encodeLink } from '../../../model/formats/runs/link.ts';
import type { SharedRun } from '../../../model/formats/runs/packedRun.ts';
import { writeRunFile } from '../../../model/formats/runs/runFile.ts';
import { findPasswords, passwordHider } from '../../../model/formats/secrets/KnownPasswords.ts';
import { mapTexts } from '../../../model/formats/secrets/mapTexts.ts';
import { Placeholders } from '../../../model/formats/secrets/Placeholders.ts';
import { checkSetup } from '../../../model/formats/validation/checkSetup.ts';
import { finish, Sandbox } from '../../../analysis/runs/Sandbox.ts';
import { TAPE_BYTES_MAX } from './InputTape.ts';
import type { LiveWorld } from './LiveWorld.ts';

type Shared = Result<string, RequestError>;
type LiveRun = SharedRun & { readonly outcome: RunOutcome };

const TOO_MUCH: RequestError = {
  code: 'liveTooMuch',
  text: `This run exceeds the recording limit of ${INPUTS_MAX} client packets, ${TAPE_BYTES_MAX / 2 ** 20} MB or 30 days.`,
};

const NEEDS_PASSWORD: RequestError = {
  code: 'liveNeedsPassword',
  text: 'A password is part of a key, a script or a setting, and the run has another outcome with a placeholder. Use a password that occurs nowhere else.',
};

/** @param vocabulary as for `findPasswords` */
export function liveLink(
  live: LiveWorld,
  deflate: (bytes: Uint8Array) => Uint8Array,
  vocabulary = '',
): Shared {
  const run = sharedRun(live, vocabulary);
  if (!run.ok) return run;
  let link: Shared = fail(TOO_MUCH);
  encodeLink(
    run.value,
    { deflate: (bytes, done) => done(deflate(bytes)) },
    (made) => (link = made),
  );
  return link;
}

export function liveFile(live: LiveWorld, vocabulary = ''): Shared {
  const run = sharedRun(live, vocabulary);
  return run.ok ? writeRunFile(run.value) : run;
}

function sharedRun(live: LiveWorld, vocabulary: string): Result<LiveRun, RequestError> {
  live.finishMicrosecond();
  const { engine, world, setup, tape, nowUs, testFailure } = live;
  const { inputs } = tape;
  if (inputs === null || nowUs > RUN_US_MAX) return fail(TOO_MUCH);
  const passwords = findPasswords({ setup, inputs }, vocabulary);
  const run = {
    engineVersion: engine.version,
    setup,
    inputs,
    atUs: nowUs,
    outcome: engine.observers.outcome(world),
    ...(testFailure && {
      testFailure: mapTexts(testFailure, passwordHider(passwords, vocabulary)),
    }),
  };
  if (passwords.distinctive.length + passwords.ordinary.length === 0)
    return ok({ ...run, hash: engine.hashWorld(world) });
  const placeholders = new Placeholders(passwords);
  // The state's hash would let a reader test guesses of a password. The page still compares the outcome.
  const replaced = { ...placeholders.inData(run), hash: '' };
  const isSame = !placeholders.hasChangedData || reachesOutcome(live, replaced);
  return isSame ? ok(replaced) : fail(NEEDS_PASSWORD);
}

function reachesOutcome({ engine }: LiveWorld, { setup, inputs, atUs, outcome }: LiveRun): boolean {
  if (!checkSetup(setup, (...directive) => engine.observers.refuseConfig(...directive)).ok)
    return false;
  const sandbox = Sandbox.ofSetup(engine, setup);
  sandbox.schedule(inputs);
  finish(sandbox.runTo(atUs));
  return JSON.stringify(engine.observers.outcome(sandbox.world)) === JSON.stringify(outcome);
}
