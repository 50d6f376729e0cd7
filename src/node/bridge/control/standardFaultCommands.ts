/** Control commands that inject a standard fault while a test's work runs. */
import { unknownWordError } from '../../../model/base/nearestWord.ts';
import { mapTexts } from '../../../model/formats/secrets/mapTexts.ts';
import type { TestFailure } from '../../../model/protocol/TestFailure.ts';
import type { RespReply } from '../../../simulator/engine/RespReader.ts';
import type { LiveWorld } from '../../../playback/host/live/LiveWorld.ts';
import type { FaultName, FaultOutcome } from '../library/slotscope.d.ts';
import { hiderOf } from '../livePasswords.ts';
import { sleep } from '../realTime.ts';
import { FaultRun, type FaultPlan } from '../standardFaults/FaultRun.ts';
import { FAULT_NAMES, NO_FAULT, STANDARD_FAULTS } from '../standardFaults/standardFaults.table.ts';
import { bytesOf, textOf } from './bytes.ts';
import { OK, type ControlCommand } from './ControlCommand.ts';
import { ControlRefusal, type ControlContext } from './ControlContext.ts';
import { parseDurationUs } from './timeCommands.ts';

const BEGIN_SYNTAX = 'name [AT command] [KEY key] [NTH n] [HOLD ms] [REPAIR slow]';
/** The clients count as idle after this much real time without traffic. */
const IDLE_MS = 40;
const IDLE_TRIES = 15;

/** The latest run of each simulation. RESET replaces the simulation, and so drops its run. */
const runs = new WeakMap<LiveWorld, FaultRun>();

/** The last fault that struck before each simulation's latest run. */
const earlierSummaries = new WeakMap<LiveWorld, Omit<TestFailure, 'error'>>();

function findRun(context: ControlContext): FaultRun | undefined {
  return context.act((live) => runs.get(live));
}

function listFaults(context: ControlContext, [word]: readonly string[]): readonly FaultName[] {
  if (word !== undefined && word.toUpperCase() !== 'ALL')
    throw new ControlRefusal('usage: FAULTS [ALL]');
  return FAULT_NAMES.filter((name) => {
    const { isOptional, findObstacle } = STANDARD_FAULTS[name];
    return (word !== undefined || isOptional !== true) && context.act(findObstacle) === null;
  });
}

function readName(context: ControlContext, text: string): FaultPlan['name'] {
  if (text.toLowerCase() === NO_FAULT) return NO_FAULT;
  const name = FAULT_NAMES.find((one) => one === text.toLowerCase());
  if (name === undefined) throw new ControlRefusal(unknownWordError('fault', text, FAULT_NAMES));
  const obstacle = context.act(STANDARD_FAULTS[name].findObstacle);
  if (obstacle === null) return name;
  throw new ControlRefusal(
    `the fault ${name} does not apply to this deployment, because ${obstacle}`,
  );
}

function readPlan(context: ControlContext, [name = '', ...left]: readonly string[]): FaultPlan {
  const point = { command: 'any-write', key: null as string | null, nth: 1 };
  let holdUs: number | null = null;
  let isRepairSlow = false;
  while (left.length > 0) {
    const hasValue = left.length > 1;
    const [word = '', value = ''] = left.splice(0, 2);
    const option = word.toUpperCase();
    if (option === 'AT' && /^[\w-]+$/.test(value)) point.command = value.toLowerCase();
    else if (option === 'KEY' && hasValue) point.key = textOf(value);
    else if (option === 'NTH' && /^[1-9]\d{0,8}$/.test(value)) point.nth = Number(value);
    else if (option === 'HOLD') holdUs = parseDurationUs(value);
    else if (option === 'REPAIR' && value.toLowerCase() === 'slow') isRepairSlow = true;
    else throw new ControlRefusal(`usage: FAULT-BEGIN ${BEGIN_SYNTAX}`);
  }
  return { name: readName(context, name), point, holdUs, isRepairSlow };
}

/** A client that has just been created is still connecting, and the fault is not meant for that. */
async function awaitIdleClients({ tap, fastForward }: ControlContext): Promise<void> {
  for (let tries = 0, count = -1; tries < IDLE_TRIES && count !== tap.inputCount; tries++) {
    count = tap.inputCount;
    await sleep(IDLE_MS);
    await fastForward(0, () => true);
  }
}

async function begin(context: ControlContext, words: readonly string[]): Promise<RespReply> {
  const plan = readPlan(context, words);
  context.setSkipping('off');
  await awaitIdleClients(context);
  if (findRun(context)?.hasEnded === false)
    throw new ControlRefusal('a fault has already begun; send FAULT-END first');
  context.act((live) => {
    const summary = runs.get(live)?.summary;
    if (summary) earlierSummaries.set(live, summary);
    runs.set(live, new FaultRun(context, live, plan));
  });
  return OK;
}

function end(context: ControlContext): Promise<FaultOutcome> {
  const run = findRun(context);
  if (run === undefined) throw new ControlRefusal('no fault has begun; send FAULT-BEGIN first');
  return run.end().then((outcome) => mapTexts(outcome, context.act(hiderOf)));
}

function noteFailure(context: ControlContext, [message = '']: readonly string[]): RespReply {
  context.act((live) => {
    const summary = runs.get(live)?.summary ?? earlierSummaries.get(live);
    live.testFailure = summary === undefined ? null : { ...summary, error: textOf(message) };
  });
  return OK;
}

export const STANDARD_FAULT_COMMANDS: Readonly<Record<string, ControlCommand>> = {
  FAULTS: {
    syntax: '[ALL]',
    forms: [
      'FAULTS [ALL] - list the standard faults that apply to this deployment; ALL adds the optional ones',
    ],
    words: [0, 1],
    run: listFaults,
    data: listFaults,
  },
  'FAULT-BEGIN': {
    syntax: BEGIN_SYNTAX,
    forms: [
      `FAULT-BEGIN ${BEGIN_SYNTAX} - inject a standard fault at the clients' next write, and then repair it`,
    ],
    words: [1, 11],
    run: begin,
  },
  'FAULT-END': {
    syntax: '',
    forms: ['FAULT-END - wait until that fault has been repaired, and say what happened'],
    words: [0, 0],
    run: async (context) => bytesOf((await end(context)).cause) || OK,
    data: end,
  },
  'FAULT-FAILED': {
    syntax: 'message',
    forms: [
      "FAULT-FAILED message - make LINK and SAVE-RUN open at the struck command, with the test's error",
    ],
    words: [1, 1],
    run: noteFailure,
  },
  'FAULT-ACTIVE': {
    syntax: '',
    forms: ['FAULT-ACTIVE - return 1 while that fault is being held or repaired, and otherwise 0'],
    words: [0, 0],
    run: (context) => Number(findRun(context)?.isActive === true),
  },
};
