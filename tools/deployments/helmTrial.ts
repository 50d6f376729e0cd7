/** Finds the supported charts in a folder, and draws values files for them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Draw, yamlText, type Values } from './Draw.ts';
import {
  drawBitnami,
  drawBitnamiCluster,
  drawOpstree,
  drawRedisHa,
  drawValkey,
} from './drawValues.ts';
import type { Trial } from './Trial.ts';

export interface FoundChart {
  readonly name: string;
  readonly folder: string;
  readonly drawValues: (draw: Draw) => Values;
}

/** Several publishers use the same name, so each row also has a key of the chart's values.yaml. */
const CHARTS: readonly (readonly [name: string, key: string, FoundChart['drawValues']])[] = [
  ['bitnami/redis', 'architecture', (draw) => drawBitnami(draw, 'redis')],
  ['bitnami/valkey', 'architecture', (draw) => drawBitnami(draw, 'valkey')],
  ['bitnami/redis-cluster', 'usePassword', (draw) => drawBitnamiCluster(draw, 'redis')],
  ['bitnami/valkey-cluster', 'usePassword', (draw) => drawBitnamiCluster(draw, 'valkey')],
  ['dandydeveloper/redis-ha', 'hardAntiAffinity', drawRedisHa],
  ['valkey/valkey', 'valkeyConfig', drawValkey],
  ...['redis', 'redis-cluster', 'redis-replication', 'redis-sentinel'].map(
    (name) =>
      [`ot-helm/${name}`, 'redisExporter', (draw: Draw) => drawOpstree(draw, name)] as const,
  ),
];

export function findCharts(root: string): {
  charts: readonly FoundChart[];
  missing: readonly string[];
} {
  const folders = (existsSync(root) ? readdirSync(root, { recursive: true, encoding: 'utf8' }) : [])
    .filter((path) => path.endsWith('Chart.yaml'))
    .map((path) => resolve(root, dirname(path)));
  const hasLine = (file: string, start: string): boolean =>
    existsSync(file) && new RegExp(`^${start}`, 'm').test(readFileSync(file, 'utf8'));
  const charts = CHARTS.flatMap(([name, key, drawValues]) => {
    const folder = folders.find(
      (one) =>
        hasLine(`${one}/Chart.yaml`, `name: ${name.split('/')[1]}$`) &&
        hasLine(`${one}/values.yaml`, `${key}:`),
    );
    return folder === undefined ? [] : [{ name, folder, drawValues }];
  });
  const missing = CHARTS.map(([name]) => name).filter(
    (name) => !charts.some((one) => one.name === name),
  );
  return { charts, missing };
}

export function helmTrial(seed: number, charts: readonly FoundChart[], root: string): Trial {
  const { name, folder, drawValues } = charts[seed % charts.length] as FoundChart;
  const draw = new Draw(seed);
  const files = { [`${name}/values.yaml`]: yamlText(drawValues(draw)) };
  if (draw.chance(35))
    files[`${name}/override.yaml`] = yamlText(
      Object.fromEntries(draw.some(...Object.entries(drawValues(draw)))),
    );
  const inputs = Object.keys(files);
  return {
    files,
    inputs,
    command: [
      'helm',
      'template',
      'cache',
      folder,
      '--skip-tests',
      ...inputs.flatMap((file) => ['-f', file]),
    ],
    repeat: `npm run deployments -- --only helm --charts ${root} --seed ${seed} (${name})`,
  };
}
