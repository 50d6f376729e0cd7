/** Reads the volumes that may hold the files of a pod's server, and finds the keys that make one persistent. */
import { BITNAMI_USER } from '../../../../model/protocol/servers/images.table.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import type { Container } from '../container/Container.ts';
import { startsAsRoot } from '../container/volumeAccess.ts';
import type { ServerStorage, VolumeKeys } from '../Workload.ts';
import type { YamlSetting } from '../yaml/setKeys.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { kindOf, nameOf } from './Resources.ts';
import { joinPath } from '../../../../model/base/paths.ts';

/** The files do not say how large the dataset is, so a fix that claims a volume also states this size. */
export const CLAIM_SIZE = '1Gi';
export const CLAIM_SIZE_NOTE: Fact = fact('effectClaimSize', { size: CLAIM_SIZE });
export const CLAIM_SPEC = {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: CLAIM_SIZE } },
};

/** A restarted container begins with the files of its image, so its own file system is no volume. */
export function podStorage(
  container: Tree,
  { image, user }: Pick<Container, 'image' | 'user'>,
  spec: Tree,
  owner: Tree,
): Container['storage'] {
  const claims = owner.get('spec.volumeClaimTemplates').items.map(nameOf);
  const stated = (key: string): string =>
    container.get('securityContext').get(key).peek || spec.get('securityContext').get(key).peek;
  const isRoot = startsAsRoot({ image, user: stated('runAsUser') || user });
  const fsGroup = spec.get('securityContext.fsGroup');
  // Any user may write to an emptyDir, but a new claimed volume belongs to root unless fsGroup is set.
  const lacksGroup = !isRoot && fsGroup.isEmpty;
  const group = Number(stated('runAsGroup')) || Number(stated('runAsUser')) || BITNAMI_USER;
  const access: readonly YamlSetting[] = lacksGroup ? [[fsGroup, group]] : [];
  const volumes = spec.get('volumes').items;
  const mounts = container.get('volumeMounts').items.map((mount) => {
    const name = mount.get('name').peek;
    const volume = claims.includes(name)
      ? undefined
      : volumes.find((one) => one.get('name').peek === name);
    const claim = mount.has('subPathExpr')
      ? ''
      : volume?.get('persistentVolumeClaim.claimName').peek;
    const ignoresGroup = volume?.has('hostPath', 'nfs') === true;
    const storage: ServerStorage = {
      at: (volume ?? mount).at,
      volume: volume === undefined || isPersistent(volume) ? 'persistent' : 'ephemeral',
      persist: () => addClaim(owner, name, access),
      mayRefuseWrites:
        mount.get('readOnly').peek === 'true' || (ignoresGroup ? !isRoot : lacksGroup),
      shared: claim
        ? { path: joinPath(claim, mount.get('subPath').peek), isLocal: false }
        : undefined,
    };
    return [joinPath('/', mount.get('mountPath').peek), storage] as const;
  });
  const persist = (): VolumeKeys | null => {
    const list = container.get('volumeMounts');
    const isTaken = volumes.some((one) => one.get('name').peek === 'data');
    const mount: YamlSetting = [list, [{ name: 'data', mountPath: '/data' }]];
    return list.isEmpty && !isTaken ? addClaim(owner, 'data', [mount, ...access]) : null;
  };
  return new Map<string, ServerStorage>([
    ['/', { at: container.at, volume: 'none', persist }],
    ...mounts,
  ]);
}

/** A StatefulSet's claim replaces the volume of the same name in its pods. */
function addClaim(owner: Tree, name: string, others: readonly YamlSetting[]): VolumeKeys | null {
  const claims = owner.get('spec.volumeClaimTemplates');
  if (kindOf(owner) !== 'StatefulSet' || !claims.isEmpty) return null;
  const claim: YamlSetting = [claims, [{ metadata: { name }, spec: CLAIM_SPEC }]];
  return { keys: [...others, claim], notes: [CLAIM_SIZE_NOTE] };
}

/** A volume without a source is an emptyDir. */
function isPersistent(volume: Tree): boolean {
  return volume.entries.length > 1 && !volume.has('emptyDir', 'ephemeral');
}
