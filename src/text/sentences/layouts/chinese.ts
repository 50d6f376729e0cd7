import type { Translated } from '../../i18n/Translated.ts';
import type { english } from './english.ts';

export const chinese: Translated<typeof english> = {
  unknownHost: '{{name}} 引用了 {{host}}，但文件中没有服务器使用该地址，因此假定它是 {{master}}。',
  unknownHost_fix: '请提供定义该名称或地址的文件。',
  unknownHost_container:
    '{{name}} 引用了 {{host}}，它看起来是容器地址，但没有文件指定该地址。Docker 每次启动时都可能把它分配给其他容器。这里假定它是 {{master}}。',
  unknownHost_fix_container:
    '请为网络指定子网，在其中为 {{master}} 设置固定的 ipv4_address，并使用该地址。这会重新创建网络及其容器，因此请先确认数据保存在卷上。',
  unknownAnnounced:
    '{{name}} 通告的地址是 {{address}}，但从文件中看不出该地址只指向这个节点。如果不是，故障转移就会失败，这种情况未被模拟。',
  unknownAnnounced_fix:
    '请通告节点自己的名称和端口。若要通告所在机器的地址，请发布每个通告的端口，包括集群节点的总线端口。',
  sharedVolume: '{{first}} 与 {{name}} 会写入共享的卷或目录 {{path}} 中的同一批文件。',
  sharedVolume_fix: '请为每台服务器提供独立的卷或目录。服务器在新位置启动后没有数据，请先备份。',
  unknownSharedConf:
    '{{first}} 与 {{name}} 会重写同一个文件 {{path}}。哨兵把自己的 ID 保存在该文件中，而 ID 相同的哨兵会互相忽略。这种情况未被模拟。',
  unknownSharedConf_fix: '请为每个哨兵提供独立的文件，例如在哨兵启动前把该文件复制到容器内。',
  assumeMachineAddress: '假定 {{host}} 是 {{master}} 发布端口所在机器的地址。',
  assumeSameDockerHost:
    '假定这些 Compose 项目共用一个 bridge 网络，因而运行在同一台机器上：{{files}}。',
  assumeOneHost: 'Compose 文件中的容器或脚本启动的进程都运行在同一台机器上。',
  oneProxy: '{{name}} 只运行一个代理 Pod，这是单点故障。它宕机期间，其客户端无法访问任何服务器。',
  oneProxy_fix: '请将 {{key}} 设为 2 或更大。这只会增加代理 Pod，不会重启任何服务器。',
  unknownHost_project:
    '{{name}} 引用了 {{host}}，这是另一个 Compose 项目的容器，但文件中没有两个项目共用的网络。这里假定它是 {{master}}。',
  unknownHost_fix_project:
    '如果两个项目运行在同一台机器上，请让它们加入同一个网络；否则请使用另一台机器的地址和已发布的端口。',
  unknownHost_namespace:
    '{{name}} 引用了 {{host}}，但 {{master}} 不在该名称所指的命名空间中。模拟时按连接正常处理。',
  unknownHost_fix_namespace:
    '如果该名称指的是 {{master}}，请改正其中的命名空间；否则请提供另一个命名空间的文件。',
  unknownAnnounced_missing:
    '{{name}} 宣告的是容器地址或未发布的端口，其他 Compose 项目的节点很可能无法访问。此时故障转移会失败，这一点没有模拟。',
  unknownAnnounced_fix_missing:
    '请发布它的端口，并把 {{prefix}}announce-ip 设为所在机器的地址，把 {{prefix}}announce-port 设为已发布的端口。集群节点还必须发布总线端口。',
  unknownMachine:
    '文件没有说明地址 {{host}} 属于哪台机器。这里假定它是 {{master}}，但也可能是 {{rivals}}。',
  unknownMachine_fix:
    '请只用一个部署的文件运行 slotscope check，或提供正在运行的哨兵或服务器的地址。文件可以用 announce-ip 配置项说明所在机器的地址。',
  unknownMachine_project:
    '多个 Compose 项目都有名为 {{host}} 的容器。这里假定该名称指 {{master}}，但也可能指 {{rivals}}。',
  unknownMachine_fix_project: '请只用同时运行的文件运行 slotscope check。',
  unknownCluster: '文件没有说明其中的节点组成一个集群还是多个集群。这里按一个集群模拟：{{files}}。',
  unknownCluster_fix:
    '请提供创建集群的命令，或 CLUSTER NODES 的输出。如果每个文件各是一个集群，请逐个检查这些文件。',
  assumeOneCluster: '假定这些文件中的节点组成一个集群：{{files}}。',
  unknownOverride:
    '{{override}} 完整定义了 {{name}}，因此可能不与 {{base}} 一起使用。这里假定它叠加在该文件之上。',
  unknownOverride_fix: '请按 -f 选项的顺序，用传给 docker compose 的文件运行 slotscope check。',
  sharedVolume_placed:
    '如果 Swarm 把 {{first}} 与 {{name}} 调度到同一台机器，它们会写入 {{path}} 中的同一批文件。',
  sharedVolume_fix_placed:
    '请让它们运行在不同的机器上，或为每台服务器提供独立的卷。服务器在新位置启动后没有数据，请先备份。',
  unknownSharedConf_placed:
    '如果 Swarm 把 {{first}} 与 {{name}} 调度到同一台机器，它们会改写同一个文件 {{path}}。哨兵把自己的 ID 保存在其中，而 ID 相同的哨兵会互相忽略。这一点没有模拟。',
  unknownSharedConf_fix_placed:
    '请为每个哨兵提供独立的文件，例如在哨兵启动前把该文件复制到容器内。',
  assumeOwnDirectories: '假定挂载 {{path}} 的 Compose 项目运行在不同的机器上，因此各有独立的目录。',
  monitorsClusterNode:
    '哨兵 {{name}} 监控的 {{node}} 是集群节点。集群节点拒绝 REPLICAOF，因此哨兵无法对它执行故障转移。',
  monitorsClusterNode_detail: '集群自己执行故障转移，模拟中不包含这个哨兵。',
  monitorsClusterNode_fix:
    '请让应用使用集群客户端。等到没有应用再向哨兵查询这个主节点后，删除它的 sentinel monitor 行及其选项。',
  unknownProxy: '没有测试代理 {{name}}。结果只适用于自己查找主节点的客户端。',
  unknownProxy_fix:
    '请在测试环境中确认代理能跟随故障转移，并且一个代理宕机不影响其客户端，然后接受此问题。',
  unknownProxy_single:
    '没有测试代理 {{name}}。它只有一个实例，因此它或所在机器宕机期间，只使用该代理的客户端无法写入。',
  unknownProxy_fix_single:
    '请在另一台机器上运行第二个代理，或让客户端自己查找主节点。请在测试环境中确认代理能跟随故障转移，然后接受此问题。',
  unknownCount_autoscaler:
    '自动扩缩容器 {{scaler}} 可以改变 {{name}} 的 Pod 数量，最少为 {{min}} 个。这里只测试了文件中的数量（{{count}} 个）。',
  unknownCount_fix_autoscaler:
    '请删除自动扩缩容器，因为它可能删除主节点或唯一的从节点。否则请按其最少的 Pod 数量检查文件，然后接受此问题。',
  unknownImage_product:
    '{{name}} 运行的是 {{product}}。这里只模拟 Redis 和 Valkey，因此没有检查它。',
  unknownImage_fix_product:
    '如果它不是其他服务器的主节点或从节点，请用其他方式测试它，并接受此问题。',
  unknownSkippedServer:
    '{{file}} 的第 {{line}} 行似乎启动了一台服务器，但它不属于任何已测试的部署。',
  unknownSkippedServer_fix: '请通过地址检查该服务器。如果它不属于你的部署，请接受此问题。',
};
