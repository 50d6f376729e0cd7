import { NodeField, NodeRole, ProcessState } from '../../protocol/Frame.ts';
import { nameAt } from '../../protocol/deployment.ts';
import { lessonStore } from '../../store/lesson/lesson.ts';
import { isSeenByOther } from './eyes.ts';
import { field, type Label, type Scene } from './Scene.ts';

/**
 * Who is led through a lesson does not know yet that a disc is a master and a ring its copy: there a node's usual fact
 * says it in words. Where there is no room for both, trouble is told, else the role.
 */
export function withRole(scene: Scene, node: number, fact: Label): Label {
  const read = (which: number): number => field(scene, node, which);
  const isPlain = read(NodeField.state) === ProcessState.up && !isSeenByOther(scene, node);
  const isServer = read(NodeField.role) !== NodeRole.sentinel;
  if (lessonStore.getState().state === null || !isPlain || !isServer) return fact;
  const { say } = scene.words;
  const role =
    read(NodeField.role) === NodeRole.master
      ? say('stage.master')
      : say('lesson.copyOf', { name: nameAt(scene.summary.nodes, read(NodeField.master), '?') });
  const text = say('lesson.roleAndFact', { role, fact: fact.text });
  return { ...fact, text, short: fact.tone === 'ink-2' ? role : fact.text };
}
