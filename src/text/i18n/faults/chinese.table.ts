/** The Chinese texts of faults. The English ones are in the fault table. */
import type { FaultWords } from './FaultWords.ts';

export const CHINESE_FAULTS: FaultWords = {
  'node.kill': {
    event: '{{node}} 被终止（kill -9）',
    mark: '终止 {{node}}',
    offers: {
      kill: { name: '终止', signal: 'SIGKILL：进程立即终止，连接随之关闭' },
    },
  },
  'node.shutdown': {
    event: '{{node}} 收到关闭信号（SIGTERM）',
    mark: '关闭 {{node}}',
    offers: {
      shutdown: {
        name: '优雅关闭',
        signal: 'SIGTERM：进程等待从节点追上，按配置保存数据，然后退出',
      },
    },
  },
  'node.restart': {
    event: '{{node}} 重启{{server}}{{files}}{{config}}{{address}}{{directives}}',
    mark: '重启 {{node}}',
    offers: {
      restart: { name: '重启', signal: '使用原有 nodes.conf 与数据文件重新启动进程' },
      restartEmpty: {
        name: '清空文件后重启',
        signal: '删除所有文件后启动：节点 ID 重新生成，没有任何数据',
      },
      restartWithAof: {
        name: '以 appendonly yes 重启',
        signal: '加载 AOF 文件；若没有，则以空数据集启动，不读取 dump.rdb',
      },
      restartElsewhere: {
        name: '换地址重启',
        signal: '保留文件但更换地址，相当于重建容器：其他节点得知新地址后才能连接它',
      },
    },
  },
  'node.pause': {
    event: '{{node}} 被暂停（SIGSTOP）',
    mark: '暂停 {{node}}',
    offers: {
      pause: { name: '暂停', signal: 'SIGSTOP：进程暂停，连接仍保持打开' },
    },
  },
  'node.resume': {
    event: '{{node}} 恢复运行（SIGCONT）',
    mark: '恢复 {{node}}',
    offers: {
      resume: { name: '恢复', signal: 'SIGCONT：进程从暂停处继续运行' },
    },
  },
  'host.powerCut': {
    event: '{{node}} 断电',
    mark: '{{node}} 断电',
    offers: {
      powerCut: { name: '断电', signal: '主机停止响应：未落盘的写入丢失，其他节点不会收到通知' },
    },
  },
  'host.powerOn': {
    event: '{{node}} 恢复供电',
    mark: '{{node}} 通电',
    offers: {
      powerOn: { name: '通电', signal: '主机重新启动，开机自启的服务读取磁盘上的数据' },
    },
  },
  'link.cut': {
    event: '{{from}} 与 {{to}} 之间发生网络分区',
    mark: '隔离 {{node}}',
    offers: {
      isolate: {
        name: '隔离',
        link: '切断',
        signal: '切断所选节点与其他节点的所有链路，客户端在哪一侧由你选择',
      },
    },
  },
  'link.slow': {
    event: '{{from}} 与 {{to}} 之间的网络变慢',
    mark: '{{node}} 网络变慢',
    offers: {
      slow: {
        name: '链路变慢（+200 ms）',
        signal: '所选节点与其他节点之间的网络延迟增加',
        link: '变慢（+200 ms）',
      },
    },
  },
  'link.lossy': {
    event: '{{from}} 与 {{to}} 之间的网络开始丢包',
    mark: '{{node}} 网络丢包',
    offers: {
      lossy: {
        name: '丢包 30 %',
        signal: '所选节点与其他节点之间出现丢包，丢失的数据包会重传',
        link: '丢包 30 %',
      },
    },
  },
  'message.delay': {
    event: '{{from}} 发往 {{to}} 的下一条 {{message}} 消息将被延迟（{{amount}}）',
    mark: '延迟消息',
    offers: {},
  },
  'message.lose': {
    event: '{{from}} 发往 {{to}} 的下一条 {{message}} 消息将被丢弃',
    mark: '丢弃消息',
    offers: {},
  },
  'client.pause': {
    event: '客户端 {{instance}} 被暂停',
    mark: '暂停客户端 {{instance}}',
    offers: {},
  },
  'client.resume': {
    event: '客户端 {{instance}} 恢复运行',
    mark: '恢复客户端 {{instance}}',
    offers: {},
  },
  'client.crash': {
    event: '客户端 {{instance}} 崩溃',
    mark: '让客户端 {{instance}} 崩溃',
    offers: {},
  },
  'client.disconnect': {
    event: '客户端 {{instance}} 的订阅连接断开 {{ms}} ms',
    mark: '断开客户端 {{instance}}',
    offers: {},
  },
  'step.fail': {
    event: '已为应用的步骤 {{name}} 设置故障',
    mark: '{{name}} {{fault}}',
    offers: {},
  },
  'application.finish': {
    event: '所有故障被撤销，应用不再发起新请求',
    mark: '请求结束',
    offers: {},
  },
  'reply.lose': {
    event: '{{node}} 对下一次写入的回复将被丢弃',
    mark: '丢弃 {{node}} 的回复',
    offers: {
      loseReply: {
        name: '丢弃下一条回复',
        signal: '节点执行模拟客户端的下一次写入，但连接在回复到达前断开',
      },
    },
  },
  'replica.slow': {
    event: '发往 {{node}} 的复制流被延迟（{{amount}}）',
    mark: '{{node}} 复制变慢',
    offers: {
      slowReplica: {
        name: '减慢此从节点（+2 s）',
        signal: '每次写入先在主节点的输出缓冲区中等待 2 s，再发给此节点',
      },
    },
  },
  'replica.restore': {
    event: '发往 {{node}} 的复制流恢复正常',
    mark: '{{node}} 复制恢复',
    offers: {
      restoreReplica: {
        name: '恢复此从节点的速度',
        signal: '主节点发出积压的写入，从节点随即追上',
      },
    },
  },
  'disk.fill': {
    event: '{{node}} 的磁盘已满',
    mark: '{{node}} 磁盘已满',
    offers: {
      fillDisk: {
        name: '写满磁盘',
        signal: '磁盘空间耗尽：快照保存失败，随后写入被拒绝（MISCONF）',
      },
    },
  },
  'disk.slow': {
    event: '{{node}} 的磁盘变慢（每次 fsync {{amount}}）',
    mark: '{{node}} 磁盘变慢',
    offers: {
      slowDisk: {
        name: '磁盘变慢（+1 s）',
        signal: '每次 fsync 多耗时一秒；写 nodes.conf 时整个节点都会阻塞',
      },
    },
  },
  'disk.free': {
    event: '{{node}} 的磁盘恢复正常',
    mark: '{{node}} 磁盘恢复',
    offers: {
      freeDisk: {
        name: '恢复磁盘',
        signal: '磁盘空间和速度恢复正常；下次快照保存成功后，MISCONF 错误解除',
      },
    },
  },
  'disk.tear': {
    event: '{{node}} 的 AOF 文件末尾丢失 {{bytes}} 字节',
    mark: '{{node}} 文件截断',
    offers: {
      tearAof: {
        name: '截断 AOF 文件',
        signal: '最后 5 个字节丢失：能否启动由 aof-load-truncated 决定',
      },
    },
  },
  'disk.spoil': {
    event: '{{node}} 的文件已损坏（{{file}}）',
    mark: '{{node}} 文件损坏',
    offers: {
      spoilAof: { name: '损坏 AOF 文件', signal: '文件中间的四个字节被覆盖，节点无法用它启动' },
      spoilRdb: { name: '损坏 dump.rdb', signal: '文件中间的四个字节被覆盖，节点无法用它启动' },
    },
  },
  'clock.jump': {
    event: '{{node}} 的时钟跳变 {{amount}}',
    mark: '{{node}} 时钟跳变',
    offers: {
      clockAhead: {
        name: '时钟 +1 h',
        signal: '时钟向前跳一小时：键提前过期，正常的节点会被误判为超时',
      },
      clockBack: { name: '时钟 −1 h', signal: '时钟向后跳一小时：键推迟过期，故障无法被发现' },
    },
  },
  'clock.right': {
    event: '{{node}} 的时钟已校准',
    mark: '{{node}} 时钟校准',
    offers: {
      clockRight: { name: '校准时钟', signal: '时钟恢复为正确时间' },
    },
  },
  'name.lose': {
    event: '{{node}} 的主机名无法解析（查询在 {{amount}} 后失败）',
    mark: '{{node}} DNS 故障',
    offers: {
      loseName: {
        name: '主机名解析失败',
        signal: '相当于容器已被删除：解析该主机名会立即失败',
      },
      loseNameSlowly: {
        name: '主机名解析 5 s 后失败',
        signal: '每次解析都阻塞 5 s：哨兵进入 TILT 模式，不执行故障转移',
      },
    },
  },
  'name.back': {
    event: '{{node}} 的主机名恢复解析',
    mark: '{{node}} DNS 恢复',
    offers: {
      nameBack: {
        name: '恢复主机名解析',
        signal: '主机名解析到节点当前的地址，换地址重启后也是如此',
      },
    },
  },
  'node.stop': {
    event: '{{node}} 被停止，不再自动重启',
    mark: '停止 {{node}}',
    offers: { stop: { name: '停止', signal: '关闭进程，并且不再自动重启它' } },
  },
  'pod.delete': {
    event: '{{node}} 的 Pod 被删除',
    mark: '删除 Pod {{node}}',
    offers: {
      deletePod: { name: '删除 Pod', signal: '在新的 Pod 中重新启动节点；只有持久卷会保留文件' },
    },
  },
  'host.drain': {
    event: '{{node}} 所在的机器被排空（drain）',
    mark: '排空 {{node}}',
    offers: { drain: { name: '排空（drain）', signal: '逐个替换该节点所在机器上的 Pod' } },
  },
  'rollout.start': {
    event: '滚动重启开始',
    mark: '滚动重启',
    offers: {
      rollout: { name: '滚动重启', signal: '逐个重启节点，每个节点就绪后再重启下一个' },
      rolloutWithFailover: {
        name: '滚动重启（先故障转移）',
        signal: '逐个重启节点；主节点先把角色交给从节点',
      },
    },
  },
  'rollout.pause': {
    event: '滚动重启已暂停',
    mark: '滚动重启暂停',
    offers: {
      pauseRollout: { name: '暂停滚动重启', signal: '正在替换的 Pod 仍会启动，但不再停止下一个' },
    },
  },
  'rollout.resume': {
    event: '滚动重启继续',
    mark: '滚动重启恢复',
    offers: { resumeRollout: { name: '继续滚动重启', signal: '从下一个 Pod 继续' } },
  },
  'link.heal': {
    event: '一处网络故障已修复',
    mark: '修复',
    offers: {
      heal: { name: '修复', signal: '所有链路恢复正常' },
    },
  },
};
