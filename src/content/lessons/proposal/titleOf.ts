import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import type { Moment, MomentKind } from '../../../model/protocol/moments/Moment.ts';

/** Names a lesson after its story. The title states no outcome, because a question may ask for it. */
export function titleOf(story: readonly Moment[]): Pick<Lesson, 'name' | 'title'> {
  const find = (kind: MomentKind): Moment | undefined => story.find((one) => one.kind === kind);
  const fault = find('fault');
  const type = (fault?.parts?.find(({ kind }) => kind === 'fault') ?? fault)?.inputs?.[0]?.type;
  if (type === 'link.cut' || fault?.detail === 'partition')
    return titled('network-partition', 'A network partition', '一次网络分区');
  if (type === 'rollout.start') return titled('rolling-restart', 'A rolling restart', '滚动重启');
  const node = fault?.subject ?? '';
  if (node !== '')
    return titled(
      'node-failure',
      `What happens after a fault on ${node}?`,
      `${node} 发生故障后会怎样？`,
    );
  if (fault !== undefined)
    return titled('fault', 'What happens after a fault?', '发生故障后会怎样？');
  if (find('promotion')) return titled('new-master', 'A change of master', '更换主节点');
  if (find('migration')) return titled('slot-migration', 'A slot migration', '槽位迁移');
  if (find('change')) return titled('change', 'A change of the deployment', '变更部署');
  if (find('command')) return titled('commands', 'Commands, step by step', '逐条执行命令');
  return titled('deployment', 'A look at the deployment', '认识这个部署');
}

function titled(name: string, en: string, zh: string): Pick<Lesson, 'name' | 'title'> {
  return { name: `my-${name}`, title: { en, zh } };
}
