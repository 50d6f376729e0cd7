/** Records the errors that the clients got after the strike, and did not overcome. */
import { clientText, identify } from './clientIdentity.ts';
import { headOf, seenText, signatureOf, usesData } from './commandKinds.ts';
import type { SeenCommand } from './CommandTap.ts';
import type { Problem, ProblemKind } from './remedies.ts';

const ERRORS_MAX = 100;
const REDIRECTION = /^(?:MOVED|ASK)$/;
const PROBLEMS: readonly (readonly [RegExp, ProblemKind])[] = [
  [REDIRECTION, 'ignoresRedirection'],
  [/^NOSCRIPT$/, 'missesScript'],
  [/^(?:READONLY|CLUSTERDOWN|TRYAGAIN|LOADING|MASTERDOWN|NOREPLICAS)$/, 'transientError'],
];

export interface ClientFinding {
  readonly text: string;
  readonly problem?: Problem;
}

interface LastError {
  readonly command: SeenCommand;
  readonly code: string;
  /** Whether the command was also sent to another node, which only a Cluster client does after a redirection. */
  readonly isRouted: boolean;
}

export class ErrorRecord {
  private readonly errors = new Map<string, LastError>();

  get hasMissingScript(): boolean {
    return this.errors.values().some(({ code }) => code === 'NOSCRIPT');
  }

  /** @param interrupted an earlier attempt whose connection closed */
  add(command: SeenCommand, code: string, interrupted: SeenCommand | undefined): void {
    const key = keyOf(command);
    const earlier = this.errors.get(key);
    if (!isApplications(command) || (!earlier && this.errors.size >= ERRORS_MAX)) return;
    const attempts = [earlier?.command, interrupted];
    const hasMoved = attempts.some((one) => one && one.client.node !== command.client.node);
    this.errors.set(key, { command, code, isRouted: hasMoved || earlier?.isRouted === true });
  }

  noteSuccess(command: SeenCommand): void {
    if (this.errors.size > 0) this.errors.delete(keyOf(command));
  }

  /** A missing script comes first, because it does not go away when the failover has ended. */
  describe(): readonly ClientFinding[] {
    const findings = [...this.errors.values()]
      .toSorted((a, b) => Number(b.code === 'NOSCRIPT') - Number(a.code === 'NOSCRIPT'))
      .map(describeError);
    return [...new Map(findings.map((one) => [one.text, one])).values()];
  }
}

/** The scripts of a library often share their first key, and each client may load them for itself. */
function keyOf(command: SeenCommand): string {
  const signature = signatureOf(command);
  if (!command.name.startsWith('EVAL')) return signature;
  return `${signature} ${headOf(command.argv)} ${identify(command.client).name}`;
}

/** An error in reply to a handshake is not the application's, and libraries ignore it. */
function isApplications(command: SeenCommand): boolean {
  return usesData(command) || /^(?:EXEC|WAIT\w*|EVAL\w*)$/.test(command.name);
}

function describeError({ command, code, isRouted }: LastError): ClientFinding {
  const who = clientText(command.client);
  if (isRouted && REDIRECTION.test(code)) {
    const text = `${who} tried several nodes for ${seenText(command)}, but gave up while they still replied with ${code}.`;
    return { text, problem: { kind: 'givesUp' } };
  }
  const text = `${who} received the error ${code} for ${seenText(command)}, and no later attempt succeeded.`;
  const kind = PROBLEMS.find(([codes]) => codes.test(code))?.[1];
  return kind === undefined ? { text } : { text, problem: { kind } };
}
