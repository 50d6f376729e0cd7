/**
 * Describes a moment in one or two sentences, for a lesson step whose author has written no text. A
 * caption never predicts what follows its moment, so it stays true in any run and gives no answer away.
 */
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import { formatDuration } from '../../../model/base/formatTime.ts';
import { shorten } from '../../../model/base/shorten.ts';
import { commandText, replyText } from '../../../model/formats/lessons/readableText.ts';
import { redact } from '../../../model/formats/redact.ts';
import { findPasswords, passwordHider } from '../../../model/formats/secrets/KnownPasswords.ts';
import { hideSpans } from '../../../model/formats/secrets/secretSpans.ts';
import { redactTerminalInputs } from '../../../model/formats/typedPasswords.ts';
import type { RunFacts } from '../../../model/protocol/claims/RunFacts.ts';
import { holdsData, isRemoved, isSentinel } from '../../../model/protocol/deployment.ts';
import type { Moment } from '../../../model/protocol/moments/Moment.ts';
import type { TimedInput, WorldInput } from '../../../model/protocol/WorldInput.ts';
import type { T } from '../../i18n/translate.ts';
import { joinSentences } from '../joinSentences.ts';
import { nameClients } from '../headline/nameSide.ts';
import { describeAction, describeOtherParts } from './describeAction.ts';
import { endsWithCommand } from './momentLabel.ts';

const LINE_CHARS_MAX = 110;
const REPLY_CHARS_MAX = 70;

/** The run at the step. */
export interface CaptionedRun extends Pick<RunFacts, 'setup' | 'summary' | 'typedWrites'> {
  /** The branch's inputs, whose passwords are hidden wherever they occur. */
  readonly inputs?: readonly TimedInput[] | undefined;
  /** How long after the moment the step stops. */
  readonly offsetUs?: number | undefined;
  /** Whether a question is open, whose answer may be a candidate's name or an outage's length. */
  readonly isWithheld?: boolean;
}

export function momentCaption(moment: Moment, run: CaptionedRun, t: T): string {
  const { offsetUs = 0 } = run;
  const caption = joinSentences(sentencesOf(moment, run, t));
  if (offsetUs === 0 || moment.kind === 'start') return caption;
  const params = { duration: formatDuration(Math.abs(offsetUs)), caption };
  if (offsetUs < 0 && run.isWithheld === true) return t('momentCaption.upcoming', params);
  return t(offsetUs > 0 ? 'momentCaption.after' : 'momentCaption.before', params);
}

function sentencesOf(moment: Moment, run: CaptionedRun, t: T): readonly string[] {
  const { kind, subject: node, nodes, detail, count = 0 } = moment;
  const params = { node, other: nodes[1] };
  if (detail === 'sentinel' && (kind === 'suspicion' || kind === 'fail' || kind === 'election'))
    return [t(`momentCaption.${kind}_sentinel`, params)];
  switch (kind) {
    case 'start':
      return describeDeployment(run, t);
    case 'command':
      if (!endsWithCommand(moment)) return describeAction(moment, run.summary, t);
      return [...describeOtherParts(moment, run.summary, t), ...describeCommand(moment, run, t)];
    case 'fault':
    case 'change':
    case 'heal':
      return describeAction(moment, run.summary, t);
    case 'suspicion':
    case 'migration':
      return [t(`momentCaption.${kind}`, params)];
    case 'fail':
      return [t(hasNewId(moment, run) ? 'momentCaption.fail_newId' : 'momentCaption.fail', params)];
    case 'election':
      return [t(`momentCaption.election${run.isWithheld === true ? '_unnamed' : ''}`, params)];
    case 'promotion':
      return [t(`momentCaption.promotion${nodes.length < 2 ? '_alone' : ''}`, params)];
    case 'recovery':
      return describeRecovery(moment, run, t);
    case 'sync':
      return [t(`momentCaption.sync_${detail === 'partial' ? 'partial' : 'full'}`, params)];
    case 'loss':
      return [
        t(`momentCaption.loss${node === '' ? 'Anywhere' : ''}`, { ...counted(count), node }),
        describeLostCommand(moment, run, t),
      ];
  }
}

function counted(count: number): { readonly count: number; readonly many: string } {
  return { count, many: formatInteger(count) };
}

function describeDeployment({ summary }: CaptionedRun, t: T): readonly string[] {
  const nodes = summary.nodes.filter((node) => !isRemoved(node));
  const servers = nodes.filter(holdsData).length;
  const sentinels = nodes.filter(isSentinel).length;
  if (nodes.length === 0) return [t('momentCaption.empty')];
  if (summary.slots !== undefined) {
    const owners = new Set(summary.slots.ranges.flatMap(({ owner }) => (owner < 0 ? [] : owner)));
    return [
      t('momentCaption.cluster', counted(servers)),
      t('momentCaption.owners', counted(owners.size)),
    ];
  }
  const [only, ...others] = summary.ownership.flatMap(({ claimants }) => claimants);
  const node = others.length === 0 && servers > 1 ? summary.nodes[only?.node ?? -1]?.name : '';
  const master = node ? t('momentCaption.master', { node }) : '';
  return [
    t('momentCaption.servers', counted(servers)),
    sentinels > 0 ? t('momentCaption.sentinels', counted(sentinels)) : master,
  ];
}

function describeCommand(moment: Moment, run: CaptionedRun, t: T): readonly string[] {
  const { subject: node, inputs = [], line: sent, reply = '' } = moment;
  const last = inputs.at(-1);
  // Any other word of such a line may be a password.
  const job =
    last?.type === 'console.command' && /^\w+-cli --cluster [a-z-]+/.exec(last.argv.join(' '));
  if (job) return [t('momentCaption.job', { line: job[0] })];
  const hide = hiderOf(moment, run);
  const [first = '', ...more] = hide(sent ?? typedText(moment, run))
    .trim()
    .split('\n');
  const line = shorten(more.length > 0 ? `${first} …` : first, LINE_CHARS_MAX);
  if (sent === undefined) return [t('momentCaption.terminal', { line })];
  // The picture shows a longer reply. `ACL GENPASS` replies with a password.
  const isQuoted = reply !== '' && !reply.includes('\n') && !/\bgenpass\b/i.test(sent);
  const text = shorten(hide(replyText(reply)), REPLY_CHARS_MAX).replace(/\.$/, '');
  return [
    t(`momentCaption.${inputs.length > 1 ? 'commands' : 'command'}`, { line, node }),
    isQuoted ? t('momentCaption.reply', { reply: text }) : '',
  ];
}

function inputsOf({ inputs = [], atUs }: Moment, run: CaptionedRun): readonly TimedInput[] {
  return run.inputs ?? inputs.map((input) => ({ atUs, input }));
}

/** Returns a terminal's line. Only the other lines can tell that a variable holds a password. */
function typedText(moment: Moment, run: CaptionedRun): string {
  const textOf = (input?: WorldInput): string =>
    input?.type === 'terminal.type' ? input.text : '';
  const inputs = inputsOf(moment, run);
  const at = inputs.findIndex(({ input }) => textOf(input) === textOf(moment.inputs?.at(-1)));
  return textOf(redactTerminalInputs(inputs)[at]?.input);
}

function hiderOf(moment: Moment, run: CaptionedRun): (text: string) => string {
  const hideKnown = passwordHider(
    findPasswords({ setup: run.setup, inputs: inputsOf(moment, run) }),
  );
  return (text) => hideKnown(redact(hideSpans(text)));
}

/** With several instances of the clients, a recovery is that of the first one. */
function describeRecovery(moment: Moment, run: CaptionedRun, t: T): readonly string[] {
  const { subject: node, outageUs, instance } = moment;
  const hasLength = outageUs !== undefined && run.isWithheld !== true;
  const duration = formatDuration(outageUs ?? 0);
  if (instance === undefined)
    return [
      t('momentCaption.recovery', { node }),
      hasLength ? t('momentCaption.outage', { duration }) : '',
    ];
  const { availability, nodes } = run.summary;
  const shard = nodes.find(({ name }) => name === node)?.presentShard;
  const unavailable = availability[availability.judgedBy].find((one) => one.shard === shard);
  // The summary describes the step's time, which may not be the moment's.
  const failing = run.offsetUs
    ? []
    : (unavailable?.instances?.filter((one) => one !== instance) ?? []);
  const about = { node, clients: nameClients([instance], t), others: nameClients(failing, t) };
  return [
    t(`momentCaption.recovery_${failing.length > 0 ? 'partial' : 'client'}`, about),
    hasLength ? t('momentCaption.outage_client', { ...about, duration }) : '',
  ];
}

/** Whether a node was marked FAIL without failure reports. */
function hasNewId({ subject, atUs }: Moment, { summary }: CaptionedRun): boolean {
  return failoversOf(summary).some(
    (one) =>
      one.by === 'cluster' &&
      one.isReplaced &&
      one.failAtUs === atUs &&
      summary.nodes[one.master]?.name === subject,
  );
}

function describeLostCommand(moment: Moment, run: CaptionedRun, t: T): string {
  const write = run.typedWrites?.findLast(
    ({ status, node }) => status === 'lost' && run.summary.nodes[node]?.name === moment.subject,
  );
  if (write === undefined) return '';
  const line = shorten(hiderOf(moment, run)(commandText(write.argv)), REPLY_CHARS_MAX);
  return t('momentCaption.lostCommand', { line });
}
