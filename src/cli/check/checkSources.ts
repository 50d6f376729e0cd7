/** Builds the twin that the sources describe, tests it, and assembles the report. */
import type { BlockList } from 'node:net';
import { deflateRawSync } from 'node:zlib';
import { playRun, type Snapshot } from '../../analysis/diagnosis/WhatIfRun.ts';
import { finish } from '../../analysis/Sandbox.ts';
import { engineApi } from '../../engine/engineApi.ts';
import { encodeLink, linkOnPage } from '../../formats/runs/link.ts';
import { DEFAULT_SITE_LATENCY_US } from '../../formats/setup/sites.ts';
import type { Gathered } from '../../formats/texts/gather.ts';
import { problemsOf } from '../../formats/texts/problemsOf.ts';
import { twinOf, type Twin } from '../../formats/texts/twinOf.ts';
import { checkHistory } from '../../formats/validation/checkHistory.ts';
import type { T } from '../../i18n/translate.ts';
import type { ServerName } from '../../protocol/servers/serverNames.ts';
import { nodeEnglish } from '../../sentences/nodeEnglish.ts';
import { english as safety } from '../../sentences/safety/english.ts';
import { english as texts } from '../../sentences/texts/english.ts';
import { describeAdvice, describeFact, describeKind } from '../../sentences/texts/textWords.ts';
import type { CheckReport, Finding } from './CheckReport.ts';
import { deploymentFacts } from './deploymentFacts.ts';
import { InputError } from './InputError.ts';
import { inSubnets } from './inSubnets.ts';
import { listNames, type Sources } from './Sources.ts';
import { testTwin } from './testTwin.ts';
import { withoutPasswords } from './withoutPasswords.ts';

export interface CheckSettings {
  /** Overrides the server that the sources name. */
  readonly server?: ServerName;
  readonly sites?: readonly BlockList[];
  /** The URL of the page that the link opens. */
  readonly page: string;
  readonly onProgress: (text: string) => void;
}

export function checkSources(sources: Sources, settings: CheckSettings): CheckReport {
  const t = nodeEnglish({ safety, texts });
  const { gathered } = sources;
  const twin = buildTwin(gathered, settings);
  const stated = textFindings(gathered, t);
  const notes = [...sources.notes, ...(twin === null ? observations(gathered, t) : [])];
  if (twin === null) {
    const untested = { remedies: [], failures: [], verdict: null, link: null };
    return { deployment: null, assumptions: [], findings: stated, notes, ...untested };
  }
  settings.onProgress('Starting the twin');
  const run = { setup: twin.setup, inputs: twin.inputs };
  const { end: opened } = finish(playRun(engineApi, run, twin.atUs));
  const link = linkOf(twin, opened, settings.page);
  const deployment = deploymentFacts(twin);
  const tested = testTwin(run, opened, t, settings.onProgress);
  const findings = [...stated, ...tested.findings];
  const roundTripMs = DEFAULT_SITE_LATENCY_US / 500;
  return {
    deployment,
    assumptions: [
      ...sources.assumptions,
      ...twin.assumptions.map((fact) => describeFact(t, fact)),
      ...(settings.sites
        ? [`The round trip between sites is assumed to be ${roundTripMs} ms.`]
        : []),
    ],
    ...tested,
    findings: findings.toSorted((a, b) => rankOf(a) - rankOf(b)),
    notes: link === null ? [...notes, 'The twin is too large for a link.'] : notes,
    link,
  };
}

function rankOf({ severity }: Finding): number {
  return severity === 'error' ? 0 : 1;
}

function buildTwin(gathered: Gathered, { server, sites }: CheckSettings): Twin | null {
  const origin = server && ({ servers: [server], insteadOf: null, isInferred: false } as const);
  const twin = twinOf(origin ? { ...gathered, origin } : gathered);
  if (twin === null) return null;
  const setup = withoutPasswords(sites ? inSubnets(twin.setup, sites) : twin.setup);
  const checked = checkHistory(engineApi, { ...twin, setup }, 'atUs');
  if (!checked.ok)
    throw new InputError(`the deployment cannot be simulated: ${checked.error.text}`);
  const assumptions = twin.assumptions.filter(({ code }) => !sites || code !== 'assumeNetwork');
  return { ...twin, setup: checked.value.setup, inputs: checked.value.inputs, assumptions };
}

/** The same problem in several sources, such as a cluster that is down, is reported once. */
function textFindings(gathered: Gathered, t: T): readonly Finding[] {
  const findings = new Map<string, Finding & { readonly sources: string[] }>();
  for (const problem of problemsOf(gathered)) {
    const [title, fix] = [describeFact(t, problem), describeAdvice(t, problem) ?? ''];
    const known = findings.get(title) ?? { ...problem, title, detail: '', fix, sources: [] };
    known.sources.push(problem.source);
    findings.set(title, known);
  }
  return [...findings.values()].map(({ severity, title, fix, sources }) => ({
    severity,
    title,
    detail: `Source: ${listNames([...new Set(sources)])}.`,
    fix,
  }));
}

/** What was found in texts that describe no deployment, apart from their problems. */
function observations({ feedback }: Gathered, t: T): readonly string[] {
  const sentences = feedback.flatMap(({ kind, facts }) => [
    describeKind(t, kind),
    ...facts.filter(({ severity }) => !severity).map((fact) => describeFact(t, fact)),
  ]);
  return [...new Set(sentences.filter((sentence) => sentence !== null))];
}

function linkOf({ setup, inputs, atUs }: Twin, { world }: Snapshot, page: string): string | null {
  const state = { hash: engineApi.hashWorld(world), outcome: engineApi.observers.outcome(world) };
  let link: string | null = null;
  encodeLink(
    { engineVersion: engineApi.version, setup, inputs, atUs, ...state },
    { deflate: (bytes, done) => done(deflateRawSync(bytes)) },
    (made) => (link = made.ok ? linkOnPage(page, made.value) : null),
  );
  return link;
}
