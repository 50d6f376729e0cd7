/** `slotscope try --application FILE`: searches for faults that break the program's rule. */
import type { AttemptRun } from '../../../analysis/runs/breaking/Attempt.ts';
import { findDecidingTrial } from '../../../analysis/runs/breaking/findings.ts';
import {
  type SearchRuns,
  searchViolation,
} from '../../../analysis/runs/breaking/searchViolation.ts';
import { finish, Sandbox } from '../../../analysis/runs/Sandbox.ts';
import { engineApi } from '../../../simulator/engine/engineApi.ts';
import { OWN_PAGE } from '../../../model/formats/runs/link.ts';
import { findPasswords, passwordHider } from '../../../model/formats/secrets/KnownPasswords.ts';
import { mapTexts } from '../../../model/formats/secrets/mapTexts.ts';
import { Placeholders } from '../../../model/formats/secrets/Placeholders.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { loadQuickJsInNode } from '../../../simulator/quickjs/loadQuickJsInNode.ts';
import { describeSearchProgress } from '../../../text/sentences/breaking/searchWords.ts';
import type { Options } from '../arguments.mjs';
import { linkToRun } from '../linkToRun.ts';
import { showProgress } from '../terminal.ts';
import { englishWords } from './answerText.ts';
import type { ExperimentCommand } from './ExperimentCommand.ts';
import { readSearchSetup } from './readSearchSetup.ts';
import { nameDeployment } from './searchedDeployment.ts';
import { type TrialFinding, searchJson, searchText } from './searchText.ts';
import { startProgressLog } from './startProgressLog.ts';
import type { Threads } from './Threads.ts';

const QUESTION_FLAGS = ['csv', 'each', 'seeds', 'shard', 'svg', 'until-decided'];
const EXIT_CODES = { unbroken: 0, broken: 1, error: 2, temporary: 2, unknown: 2, skipped: 2 };

export async function searchProgram(
  command: ExperimentCommand,
  options: Options,
  threads: Threads,
): Promise<void> {
  for (const name of QUESTION_FLAGS)
    if (name in options) command.refuse(`--${name} needs a question`);
  const source = await command.readProgram(String(options['application']));
  const warnings = command.warnAboutVariables(source);
  const setup = readSearchSetup(command, options, source);
  const t = englishWords();
  const log = startProgressLog(`Searching for a violation on ${nameDeployment(t, setup)}.`);
  const search = await searchViolation({ setup, inputs: [] }, threads, {
    onProgress: (progress) => {
      const text = describeSearchProgress(t, progress);
      showProgress(text);
      log.update(text);
    },
    // Such a program does not run as it would in Node.js, so faults would test another program.
    skipsFaults: warnings.length > 0,
  });
  log.stop();
  showProgress('');
  await threads.close();
  const hide = passwordHider(findPasswords({ setup, inputs: [] }));
  if (search.failure !== null) command.refuse(hide(search.failure.text));
  const finding = await findResult(search.setup, search);
  const result = !finding.trial && warnings.length > 0 ? 'unknown' : finding.result;
  const resend = search.resends && (await findResult(search.setup, search.resends));
  const isDeploymentChosen = 'mode' in options || 'settings' in options;
  const report = { ...finding, search, result, warnings, resend, isDeploymentChosen };
  console.log((options['json'] ? searchJson : searchText)(t, hideInTrials(report, hide)));
  const counted = options['fail-on-resend'] && resend ? [result, resend.result] : [result];
  process.exitCode = counted.includes('broken')
    ? EXIT_CODES.broken
    : Math.max(...counted.map((one) => EXIT_CODES[one]));
}

async function findResult(setup: RunSetup, runs: SearchRuns): Promise<TrialFinding> {
  const trial = findDecidingTrial(runs);
  const link = trial ? await linkToTrial(setup, trial) : null;
  return { trial, result: trial?.outcome ?? 'unbroken', link };
}

/** A program's messages, errors and commands may contain a password. */
function hideInTrials<Report>(report: Report, hide: (text: string) => string): Report {
  return mapTexts(report, (text, key) => (key === 'link' ? text : hide(text)));
}

async function linkToTrial(real: RunSetup, trial: AttemptRun): Promise<string | null> {
  const run = { setup: real, inputs: trial.inputs, atUs: trial.atUs };
  const { setup, inputs, atUs } = new Placeholders(findPasswords(run)).inData(run);
  await loadQuickJsInNode();
  const sandbox = Sandbox.ofSetup(engineApi, setup);
  sandbox.schedule(inputs);
  finish(sandbox.runTo(atUs));
  return linkToRun({ setup, inputs, atUs }, sandbox.world, OWN_PAGE);
}
