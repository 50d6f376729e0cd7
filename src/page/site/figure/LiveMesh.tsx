import { useLayoutEffect, useMemo, useSyncExternalStore, type ReactNode } from 'react';
import { MeshSampler } from '../../views/picture/mesh/MeshSampler.ts';
import { FigureMesh } from './FigureMesh.tsx';
import type { FigureRooms } from './FigurePicture.tsx';
import { useSession } from '../../store/session/context.ts';

interface LiveMeshProps {
  readonly rooms: FigureRooms;
  readonly size: keyof FigureRooms;
}

/** The mesh of a running figure. */
export function LiveMesh({ rooms, size }: LiveMeshProps): ReactNode {
  const session = useSession();
  const sampler = useMemo(() => new MeshSampler(session), [session]);
  const model = useSyncExternalStore(sampler.subscribe, sampler.model);
  const { messages } = useSyncExternalStore(sampler.subscribe, sampler.traffic);
  useLayoutEffect(() => sampler.start(), [sampler]);
  return model && <FigureMesh {...{ model, messages, rooms, size }} />;
}
