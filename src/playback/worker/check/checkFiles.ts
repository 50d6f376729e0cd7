/** Answers `files.check`: runs `slotscope check` on the page's files, and puts the result into words. */
import { applyChanges } from '../../../analysis/runs/resilience/applyChanges.ts';
import { singlePointsOfFailure } from '../../../analysis/runs/resilience/singlePointsOfFailure.ts';
import { fail, ok } from '../../../model/base/Result.ts';
import { addStrings, translatorFor, type T } from '../../../text/i18n/translate.ts';
import { english as texts } from '../../../text/sentences/texts/english.ts';
import type {
  CheckedTwin,
  FileCheck,
  FileCheckRequest,
  FileFinding,
  TestedRun,
} from '../../../model/protocol/FileCheck.ts';
import type { Answer } from '../../../model/protocol/messages.ts';
import { DeploymentWords } from '../../../text/sentences/check/DeploymentWords.ts';
import {
  describeFinding,
  describeObservations,
} from '../../../text/sentences/check/describeFinding.ts';
import { withoutWriteCounts } from '../../../text/sentences/resilience/withoutWriteCounts.ts';
import { SIMULATED_WRITES } from '../../../text/sentences/check/simulatedWrites.ts';
import { describeFact } from '../../../text/sentences/texts/textWords.ts';
import type { OpenedDeployment } from '../../../analysis/twin/check/checkDeployment.ts';
import type { CheckResult, DeploymentResult } from '../../../analysis/twin/check/CheckResult.ts';
import { checkSources } from '../../../analysis/twin/check/checkSources.ts';
import { Sources } from '../../../analysis/twin/check/Sources.ts';
import { isSimulatedOnly } from '../../../analysis/twin/check/substitutions.ts';
import type { TwinFinding } from '../../../analysis/twin/check/TwinFinding.ts';
import { Refusal } from '../../../model/formats/yaml/Refusal.ts';
import type { Fact } from '../../../analysis/twin/texts/TextReading.ts';
import { findTraffic, readGivenFiles } from './readGivenFiles.ts';

type Mask = (text: string) => string;

const UNFINISHED = { twins: [], findings: null, isComplete: false, notes: [], traffic: null };

/** @param onRead receives the deployments as soon as they are read, before they are checked */
export async function checkFiles(
  { files: given, accepted, language, strings }: FileCheckRequest,
  onRead: (read: FileCheck) => void,
): Promise<Answer<FileCheck>> {
  const diagnosis = { ...strings['diagnosis'], ...(language === 'en' && SIMULATED_WRITES) };
  addStrings(language, { texts, ...strings, diagnosis });
  const t = withoutWriteCounts(translatorFor(language));
  const sources = new Sources();
  const vocabulary = JSON.stringify({ texts, ...strings });
  try {
    const [only] = given;
    const traffic = only && given.length === 1 ? await findTraffic(only) : null;
    if (traffic !== null) return ok({ ...UNFINISHED, traffic });
    const files = await readGivenFiles(given, sources);
    const mask = sources.secrets.masker(vocabulary);
    const twins: CheckedTwin[] = [];
    const onOpen = (opened: OpenedDeployment): void => {
      twins.push(describeTwin(opened, mask));
      onRead({ ...UNFINISHED, twins: [...twins] });
    };
    const settings = { outageUsMax: null, onProgress: () => {}, onOpen, asksAboutImages: true };
    const intent = { ignored: accepted, purpose: null };
    return ok(describeResult(await checkSources(sources, files, intent, settings), mask, t));
  } catch (thrown) {
    const text = thrown instanceof Refusal ? describeFact(t, thrown.fact) : messageOf(thrown);
    return fail({ code: 'filesRefused', text: sources.secrets.masker(vocabulary)(text) });
  }
}

function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}

function describeTwin(opened: OpenedDeployment, mask: Mask): CheckedTwin {
  const { name, open, isBroken, unreadImages } = opened;
  const values = JSON.stringify(open.position).replaceAll(/"\w+":/g, '');
  return {
    name: mask(name),
    run: unreadImages.length > 0 ? null : { ...open.position, isBroken },
    versions: open.twin.versions,
    isExact: open.twin.versions.length > 0 && (open.twin.approximated ?? []).length === 0,
    isShareable: mask(values) === values,
    assumptions: [],
  };
}

function describeResult(result: CheckResult, mask: Mask, t: T): FileCheck {
  const all = result.deployments.map((one) => ({ one, words: new DeploymentWords(one, t) }));
  const sentences = (facts: readonly Fact[]): readonly string[] => [
    ...new Set(facts.map((fact) => mask(describeFact(t, fact)))),
  ];
  const describe = (finding: TwinFinding): FileFinding => {
    const own = all.find(({ one }) => one.findings.includes(finding));
    const { id, title, detail, fix, diff, deployment, ...rest } = describeFinding(
      finding,
      own?.words,
      t,
    );
    return {
      ...rest,
      id: id.replace(/(?<=\/).*/s, (subject) => mask(subject)),
      title: mask(title),
      detail: mask(detail),
      fix: mask(fix),
      diff: mask(diff),
      deployment: deployment && mask(deployment),
      otherLines: finding.otherLines ?? [],
      subjects: subjectsOf(finding),
      fixed: fixedRun(finding, own?.one),
      isFixTested: isFixTested(finding) && !isSimulatedOnly(own?.one.substitutions ?? []),
    };
  };
  const findings = result.findings.map(describe);
  const accepted = result.accepted.map(
    ({ finding, reason }) => `${describe(finding).title} ${describeFact(t, reason)}`,
  );
  return {
    twins: all.map(({ one, words }) => {
      const [lookupNote] = sentences(
        result.notes.filter(
          ({ code, params }) => code === 'noteVanishingName' && params['name'] === one.name,
        ),
      );
      const substitutions = unstated(words.substitutions().map(mask), findings);
      return {
        ...describeTwin(one, mask),
        assumptions: sentences(one.assumptions).filter((text) => !substitutions.includes(text)),
        substitutions,
        dependsOnSubstitution: isSimulatedOnly(one.substitutions),
        ...(one.tested && { points: singlePointsOfFailure(one.tested.report) }),
        ...(lookupNote !== undefined && { lookupNote }),
      };
    }),
    findings,
    isComplete: result.isComplete,
    notes: [
      ...all.flatMap(({ words }) => words.legend() ?? []),
      ...accepted,
      ...sentences(result.notes.filter(({ code }) => code !== 'notePurpose')),
      ...describeObservations(result, t),
    ].map((note) => mask(note)),
    traffic: null,
  };
}

function unstated(texts: readonly string[], findings: readonly FileFinding[]): readonly string[] {
  return texts.filter(
    (text) => !findings.some(({ title, detail }) => (title + detail).includes(text)),
  );
}

function subjectsOf({ evidence }: TwinFinding): FileFinding['subjects'] {
  if (evidence.kind === 'singlePoint')
    return evidence.point.failures.map(({ place }) => ({ kind: 'down', nodes: place.nodes }));
  const result = evidence.kind === 'harmfulRestart' ? evidence.result : null;
  return result === null ? [] : [{ kind: result.kind, nodes: result.nodes }];
}

function isFixTested({ tested, evidence }: TwinFinding): boolean {
  const fix = evidence.kind === 'singlePoint' ? evidence.fix : null;
  return Boolean(tested) || typeof fix?.outageUs === 'number';
}

/** Deployment files are fixed by an edit. The twin of other texts is changed directly. */
function fixedRun({ tested, evidence }: TwinFinding, own?: DeploymentResult): TestedRun | null {
  // An edit of a placement rule changes no twin, so the table would only repeat its first column.
  if (tested) return evidence.kind === 'placement' ? null : tested.edited;
  if (own === undefined || evidence.kind !== 'singlePoint' || evidence.advice) return null;
  const { position } = own.open;
  const run = evidence.fix && applyChanges(position, evidence.fix.changes, position.atUs);
  return run && { ...position, ...run, isBroken: own.isBroken };
}
