/** Faults in words; their rows have the English ones. */
import type { FaultWords } from './FaultWords.ts';

export const CHINESE_FAULTS: FaultWords = {
  'node.kill': {
    event: '{{node}} 被杀死（kill -9）',
    mark: '杀死 {{node}}',
    offers: {
      kill: { name: '杀死', signal: 'SIGKILL：进程立刻终止，连接被重置' },
    },
  },
  'node.restart': {
    event: '{{node}} 重启{{files}}{{address}}{{directives}}',
    mark: '重启 {{node}}',
    offers: {
      restart: { name: '重启', signal: '使用原有 nodes.conf 与数据文件重新启动进程' },
      restartEmpty: { name: '清空文件后重启', signal: '不带任何文件启动：新的身份，没有数据' },
      restartWithAof: {
        name: '以 appendonly yes 重启',
        signal: '加载 AOF 文件；若没有，则以空数据集启动，不读取 dump.rdb',
      },
      restartElsewhere: {
        name: '换地址重启',
        signal: '文件保留，地址是新的，就像重建的容器：其他节点要先听说才找得到它',
      },
    },
  },
  'node.pause': {
    event: '{{node}} 被暂停（SIGSTOP）',
    mark: '暂停 {{node}}',
    offers: {
      pause: { name: '暂停', signal: 'SIGSTOP：进程冻结，连接仍保持打开' },
    },
  },
  'node.resume': {
    event: '{{node}} 恢复运行（SIGCONT）',
    mark: '恢复 {{node}}',
    offers: {
      resume: { name: '恢复', signal: 'SIGCONT：从停下的地方继续' },
    },
  },
  'host.powerCut': {
    event: '{{node}} 断电',
    mark: '{{node}} 断电',
    offers: {
      powerCut: { name: '断电', signal: '主机失声：未落盘的写入丢失，且没有任何通知' },
    },
  },
  'host.powerOn': {
    event: '{{node}} 恢复供电',
    mark: '{{node}} 通电',
    offers: {
      powerOn: { name: '通电', signal: '主机重新启动，进程读取磁盘上的数据' },
    },
  },
  'link.cut': {
    event: '{{from}} 与 {{to}} 之间的网络被切断',
    mark: '隔离 {{node}}',
    offers: {
      isolate: {
        name: '隔离',
        link: '切断',
        signal: '切断所选节点与其他节点的所有链路；客户端仍可访问',
      },
    },
  },
  'link.slow': {
    event: '{{from}} 与 {{to}} 之间的网络变慢',
    mark: '网络变慢 {{node}}',
    offers: {
      slow: {
        name: '链路变慢（+200 ms）',
        signal: '所选节点与其他节点之间的一切都变慢',
        link: '变慢（+200 ms）',
      },
    },
  },
  'link.lossy': {
    event: '{{from}} 与 {{to}} 之间的网络开始丢包',
    mark: '网络丢包 {{node}}',
    offers: {
      lossy: {
        name: '丢包 30 %',
        signal: '所选节点与其他节点之间丢失的数据包会重发',
        link: '丢弃其 30 % 的数据包',
      },
    },
  },
  'disk.fill': {
    event: '{{node}} 的磁盘已满',
    mark: '{{node}} 磁盘已满',
    offers: {
      fillDisk: { name: '写满磁盘', signal: '设备上没有空间：快照失败，随后写入被拒绝（MISCONF）' },
    },
  },
  'disk.slow': {
    event: '{{node}} 的磁盘变慢（每次 fsync {{amount}}）',
    mark: '{{node}} 磁盘变慢',
    offers: {
      slowDisk: {
        name: '磁盘变慢（+1 s）',
        signal: '每次 fsync 多用一秒；写 nodes.conf 时整个节点都在等待',
      },
    },
  },
  'disk.free': {
    event: '{{node}} 的磁盘恢复正常',
    mark: '{{node}} 磁盘恢复',
    offers: {
      freeDisk: { name: '恢复磁盘', signal: '空间和速度恢复；下一次成功的快照解除 MISCONF' },
    },
  },
  'disk.tear': {
    event: '{{node}} 的 AOF 文件末尾丢失 {{bytes}} 字节',
    mark: '撕裂 {{node}}',
    offers: {
      tearAof: {
        name: '撕掉 AOF 文件末尾',
        signal: '最后 5 个字节丢失：能否启动由 aof-load-truncated 决定',
      },
    },
  },
  'disk.spoil': {
    event: '{{node}} 的文件被损坏（{{file}}）',
    mark: '损坏 {{node}}',
    offers: {
      spoilAof: { name: '损坏 AOF 文件', signal: '中间四个字节被覆盖：无法用它启动' },
      spoilRdb: { name: '损坏 dump.rdb', signal: '中间四个字节被覆盖：无法用它启动' },
    },
  },
  'clock.jump': {
    event: '{{node}} 的时钟跳变 {{amount}}',
    mark: '{{node}} 时钟跳变',
    offers: {
      clockAhead: { name: '时钟 +1 h', signal: '时钟向前跳一小时：键会过期，其他节点看似沉默' },
      clockBack: { name: '时钟 −1 h', signal: '时钟向后跳一小时：键活得更久，故障不被发现' },
    },
  },
  'clock.right': {
    event: '{{node}} 的时钟已校准',
    mark: '{{node}} 时钟校准',
    offers: {
      clockRight: { name: '校准时钟', signal: '时钟重新显示正确时间' },
    },
  },
  'name.lose': {
    event: '{{node}} 的主机名无法解析（{{amount}} 后才得到答复）',
    mark: '{{node}} 主机名消失',
    offers: {
      loseName: {
        name: '让主机名消失',
        signal: '就像容器已被删除：查询者立刻得知没有这个名字',
      },
      loseNameSlowly: {
        name: '让主机名消失，5 s 后才答复',
        signal: '查询者每次都要停顿 5 s：哨兵进入 TILT，不会替换任何主节点',
      },
    },
  },
  'name.back': {
    event: '{{node}} 的主机名恢复',
    mark: '{{node}} 主机名恢复',
    offers: {
      nameBack: {
        name: '恢复主机名',
        signal: '它指向节点现在的位置，换地址重启后也一样',
      },
    },
  },
  'link.heal': {
    event: '一处网络故障已修复',
    mark: '修复',
    offers: {
      heal: { name: '修复', signal: '所有链路恢复正常' },
    },
  },
};
