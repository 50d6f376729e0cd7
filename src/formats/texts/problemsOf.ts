/** Lists what the gathered texts show to be wrong: causes in logs, INFO values and bad directives. */
import { isSecretDirective } from '../redact.ts';
import type { Gathered, NamedConf } from './gather.ts';
import type { Fact } from './TextReading.ts';

export interface Problem extends Fact {
  readonly severity: NonNullable<Fact['severity']>;
  /** The file or server that shows the problem. */
  readonly source: string;
}

/** Returns the facts that have a severity, errors first. */
export function problemsOf({ feedback, settings, watched }: Gathered): readonly Problem[] {
  const confs = [...settings, ...(watched === null ? [] : [watched])];
  const texts = [...feedback, ...confs.map((one) => ({ ...one, facts: refusedIn(one) }))];
  return (['error', 'warning'] as const).flatMap((severity) =>
    texts.flatMap(({ source, facts }) =>
      facts.flatMap((fact) => (fact.severity === severity ? [{ ...fact, severity, source }] : [])),
    ),
  );
}

function refusedIn({ conf }: NamedConf): readonly Fact[] {
  return conf.directives.flatMap(({ kind, name: whole, line, reason = '' }): Fact[] => {
    if (kind !== 'wrong') return [];
    // The name of a malformed Sentinel directive includes its arguments, and the server's message
    // may quote them.
    const name = whole.split(' ').slice(0, 2).join(' ');
    const params = { line, name };
    return isSecretDirective(name)
      ? [{ code: 'confRefusedSecret', params, severity: 'error' }]
      : [{ code: 'confRefused', params: { ...params, reason }, severity: 'error' }];
  });
}
