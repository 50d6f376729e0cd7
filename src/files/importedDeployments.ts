/** Reads the imported files that deploy servers, with the same code as `slotscope check`. */
import type { DeploymentFiles, ReadFile } from '../twin/deployment/readDeployments.ts';
import { Refusal } from '../twin/deployment/Refusal.ts';
import { Secrets } from '../twin/secrets/Secrets.ts';
import { gather, withoutSource, withPlan, type Gathered } from '../twin/texts/gather.ts';
import type { TextReading } from '../twin/texts/TextReading.ts';
import { engineChecks } from './engineChecks.ts';

export interface ImportedDeployments extends DeploymentFiles {
  /** Every imported text, because a deployment file may refer to any of them. */
  readonly files: readonly ReadFile[];
  /** The index of the deployment that the form shows. */
  readonly chosen: number;
  readonly secrets: Secrets;
}

export const NO_DEPLOYMENTS: ImportedDeployments = {
  files: [],
  deployments: [],
  settings: new Map(),
  facts: [],
  used: new Set(),
  chosen: 0,
  secrets: new Secrets(),
};

export function isDeploymentFile({ kind }: TextReading): boolean {
  return kind === 'deployment' || kind === 'commandLine';
}

/** A refusal becomes the only fact, and the files are forgotten so that they do not block later imports. */
export async function readImportedFiles(files: readonly ReadFile[]): Promise<ImportedDeployments> {
  const mayDeploy = ({ readings }: ReadFile): boolean =>
    readings.length === 0 || readings.some(isDeploymentFile);
  const secrets = new Secrets();
  for (const { text, name } of files) secrets.read(text, name);
  if (!files.some(mayDeploy)) return { ...NO_DEPLOYMENTS, files, secrets };
  const { readDeployments } = await import('../twin/deployment/readDeployments.ts');
  try {
    return {
      ...(await readDeployments(files, engineChecks, { secrets })),
      files,
      chosen: 0,
      secrets,
    };
  } catch (thrown) {
    if (!(thrown instanceof Refusal)) throw thrown;
    return { ...NO_DEPLOYMENTS, facts: [thrown.fact], secrets };
  }
}

/** Adds the chosen deployment to the plain texts. The files that it uses no longer count on their own. */
export function withDeployment(plain: Gathered, imported: ImportedDeployments): Gathered {
  const { deployments, chosen, settings, facts, used } = imported;
  const read = deployments[chosen];
  const explained = [
    ...used,
    ...(read === undefined ? facts.flatMap(({ file }) => file ?? []) : []),
  ];
  const rest = [...settings].reduce(
    (all, entry) => gather(all, ...entry),
    explained.reduce(withoutSource, plain),
  );
  if (read === undefined)
    return facts.length === 0
      ? rest
      : gather(rest, facts[0]?.file ?? '', { kind: 'refused', facts });
  return withPlan(rest, { ...read.plan, problems: [...read.plan.problems, ...facts] });
}
