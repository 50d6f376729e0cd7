/** The Compose files of a twin. A variable without a value is unknown. */
import {
  ComposeLayers,
  isProfileActive,
  servicesOf,
} from '../../../../model/formats/compose/layers.ts';
import {
  variablesIn,
  type PlacedVariables,
  type VariableSources,
} from '../../../../model/formats/compose/variables.ts';
import { baseName, folderOf } from '../../../../model/base/paths.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { fact } from '../../texts/TextReading.ts';
import type { Project } from '../Project.ts';

export function isCompose(root: Tree): boolean {
  if (root.has('kind', 'jobs', 'stages')) return false;
  if (root.has('services')) return root.get('services').isMap;
  // The configurations of many other tools, such as tsconfig.json, include folders or patterns.
  if (root.has('include'))
    return root
      .get('include')
      .items.some((one) => one.has('path') || /^[^*]+\.ya?ml$/.test(one.peek));
  const isService = (one: Tree): boolean =>
    (one.has('build') || one.get('image').peek !== '') &&
    one.entries.every(([key]) => /^[a-z_]+$/.test(key) && !/^(?:enabled|tag)$/.test(key));
  return root.isMap && root.children.every(isService);
}

export class ComposeFile {
  readonly root: Tree;
  /** The name of the project, which Compose derives from the folder by default. */
  readonly name: string;
  readonly variables: PlacedVariables;
  readonly sources: VariableSources;
  /** The variables that the Redis services' strings use without a value, by the place of the string. */
  readonly unset: { readonly name: string; readonly file: string; readonly line: number }[] = [];
  readonly #project: Project;
  readonly #layers: ComposeLayers;

  constructor(layers: readonly Tree[], project: Project) {
    this.#project = project;
    const { budget, secrets } = project;
    this.sources = {
      budget,
      unset: (name) => this.unknown(name),
      onAssigned: (name, value) => {
        if (/pass(?:word|wd)?$/i.test(name)) secrets.add(value);
      },
    };
    const dotenv = project.open(layers[0]?.at.file ?? '', '.env');
    this.variables = dotenv === null ? new Map() : variablesIn(dotenv, this.sources);
    this.#layers = new ComposeLayers(layers, this.variables, {
      ...this.sources,
      open: (from, path) => project.open(from, path),
      onMissing: (name, at) => {
        if (!secrets.hasVariable(name)) this.unset.push({ name, ...at });
      },
      onExpanded: (text) => secrets.read(text),
    });
    this.root = this.#layers.root;
    const folder = baseName(folderOf(layers[0]?.at.file ?? ''));
    this.name =
      this.variables.get('COMPOSE_PROJECT_NAME')?.value ||
      this.root.get('name').peek ||
      folder.toLowerCase().replaceAll(/[^\w-]/g, '');
  }

  /** Compose also takes variables from the shell that runs it, so one without a value is unknown. */
  unknown(name: string): string {
    return this.#project.unknowns.value(`$${name}`);
  }

  baseOf(tree: Tree): string {
    return this.#layers.baseOf(tree);
  }

  /** Returns the services whose profiles are active. */
  activeServices(): readonly (readonly [string, Tree])[] {
    const { profiles = this.#layers.profiles } = this.#project.options;
    return servicesOf(this.root).entries.filter(([name, service]) => {
      if (isProfileActive(service, profiles)) return true;
      const own = service.get('profiles').texts();
      if (/redis|valkey|sentinel/.test(`${name} ${service.get('image').peek}`))
        this.#project.facts.push({
          ...fact('noteProfile', { name, profile: own[0] ?? '' }),
          ...service.at,
        });
      return false;
    });
  }
}
