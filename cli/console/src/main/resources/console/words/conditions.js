// What servers say of their conditions, in Chinese. The keys are their sentences; `%2$s` is the second value.

export const CONDITIONS = {
  'For details, see the server\'s log or its console.': '详情见该服务器的日志或控制台。',

  '%s days': '%s 天',
  '%s hours': '%s 小时',
  '%s minutes': '%s 分钟',
  'a moment': '片刻',

  'A 32-bit counter of a znode has reached %s of its range.': '有 znode 的 32 位计数器已用到上限的 %s。',
  'Replace the znode while its clients are stopped. At the limit, sequence numbers repeat and versions turn negative.':
    '停止相关客户端后重建该 znode。到达上限后，顺序编号会重复，版本号会变为负数。',
  'The sequence counter of %s is %s.': '%s 的顺序计数器为 %s。',
  'The version of %s is %s.': '%s 的版本号为 %s。',
  'The ACL version of %s is %s.': '%s 的 ACL 版本号为 %s。',
  '%s Also high: %s.': '%s同样偏高的还有：%s。',

  'The last backup was taken %s ago.': '最近一次备份是在 %s前。',
  'Check the job that takes the backups. If you take them less often, raise backupWarningHours; 0 turns this off.':
    '检查备份任务。如果备份间隔本来就更长，请调大 backupWarningHours；设为 0 可关闭此警告。',

  'A certificate in %s expired %s ago, at %s.': '%s中有证书已在 %s前过期（%s）。',
  'A certificate in %s expires in %s, at %s.': '%s中有证书将在 %s后过期（%s）。',
  'Renew it, or remove it if it is no longer used. The server reloads the file without a restart.':
    '请更新证书；如已不再使用，请删除。服务器会自动重新加载文件，无需重启。',
  'Files: %s.': '文件：%s。',
  'the client port': '客户端端口',
  'the quorum and election ports': '集群通信和选举端口',
  'the admin port': '管理端口',
  'the metrics port': '指标端口',
  'the trust store of %s': '%s的信任库',
  'the key store of %s': '%s的密钥库',

  'Of this server\'s load, %s come from %s, with %s requests per second.': '该服务器的负载中，%s 来自 %s，每秒 %s 个请求。',
  'If that is not intended, look for polling or a retry loop. quorate clients shows the busy paths, and can limit a client.':
    '如非预期，请排查轮询或重试循环。quorate clients 可显示繁忙路径，也可对客户端限流。',
  'Of this server\'s %s watches, %s belong to %s.': '该服务器的 %s 个 watch 中，%s 属于 %s。',
  'If that is not intended, look for watches that are never removed. One recursive watch can replace many.':
    '如非预期，请排查从不移除的 watch。一个递归 watch 可以代替多个 watch。',
  'Of the %s ephemeral znodes of this server\'s sessions, %s belong to %s.': '该服务器各会话的 %s 个临时节点中，%s 属于 %s。',
  'If that is not intended, look for znodes that are never deleted. They are all deleted at once when their session ends.':
    '如非预期，请排查从不删除的 znode。会话结束时，它们会被一次性删除。',
  'one client': '1 个客户端',
  '%s clients': '%s 个客户端',
  'Clients: %s.': '客户端：%s。',

  'The ensemble has lost acknowledged writes, which this server has kept aside.':
    '集群丢失了已确认的写入，该服务器已将其另行保存。',
  'Read them with quorate log, and repeat those that you need. Then move the kept files out of the data directories.':
    '用 quorate log 查看这些写入，重做需要的部分，然后把保存的文件移出数据目录。',
  'Files: %s.': '文件：%s。',
  'Within the last hour, this server\'s data differed from the leader\'s: the digests were unequal.':
    '最近一小时内，该服务器的数据曾与 leader 不一致：摘要不同。',
  'Its log names the txn. A follower or observer reloads the leader\'s data by itself. Compare all servers with quorate doctor, and check this machine\'s memory and disk.':
    '相关事务见其日志。follower 和 observer 会自动从 leader 重新加载数据。请用 quorate doctor 比较所有服务器，并检查该机器的内存和磁盘。',

  'The disk has not completed a write within syncLimit.': '磁盘在 syncLimit 内没有完成任何写入。',
  'Check the disk and the kernel\'s log. The server continues when the disk does.': '检查磁盘和内核日志。磁盘恢复后，服务器会继续工作。',
  'Only %s of %s are free on the disk of dataDir.': 'dataDir 所在磁盘仅剩 %s（共 %s）。',
  'Only %s of %s are free on the disk of dataLogDir.': 'dataLogDir 所在磁盘仅剩 %s（共 %s）。',
  'Free space or enlarge the disk, and set autopurge.purgeInterval. A full disk ends the server.':
    '释放空间或扩容磁盘，并设置 autopurge.purgeInterval。磁盘写满后服务器会退出。',
  'Directory: %s.': '目录：%s。',
  'The last snapshot has failed, so the txn log grows and a restart takes longer.':
    '最近一次快照失败，事务日志会持续增长，重启也会变慢。',
  'Check the free space and the permissions of dataDir. The condition ends with the next snapshot.':
    '检查 dataDir 的可用空间和权限。下次快照成功后，该状况即消除。',
  'The last purge has failed, so old snapshots and logs fill the disk.': '最近一次清理失败，旧的快照和日志会占满磁盘。',
  'Check the permissions of dataDir and dataLogDir. The condition ends with the next purge.':
    '检查 dataDir 和 dataLogDir 的权限。下次清理成功后，该状况即消除。',
  'A data file of this server is damaged, and has not been replaced yet.': '该服务器有数据文件损坏，尚未替换。',
  'Keep the other servers running, and check the disk. If this lasts, read the server\'s log.':
    '保持其他服务器运行，并检查磁盘。如果一直未恢复，请查看该服务器的日志。',
  'This server replaced a damaged data file %s ago.': '该服务器在 %s前替换了损坏的数据文件。',
  'Check the disk, and replace it if this happens again.': '检查磁盘；如再次发生，请更换磁盘。',
  'This server might not get through an election.': '该服务器可能无法完成选举。',
  'Repair the cause before you stop a server.': '请先排除原因，再停止任何服务器。',
  'Cause: %s.': '原因：%s。',

  'An operator has limited the requests of %s. The oldest limit was set %s ago.': '运维人员已对 %s限流。最早的限流规则设置于 %s前。',
  'An operator has refused the connections of %s. The last refusal ends in %s.': '运维人员已拒绝 %s的连接。拒绝规则将在 %s后全部到期。',
  'List the rules with quorate clients. If one is no longer needed, run quorate clients undo CLIENT.':
    '用 quorate clients 查看规则。不再需要的规则，请用 quorate clients undo CLIENT 撤销。',

  'This server serves no clients: it is still synchronizing.': '该服务器仍在同步，暂不提供服务。',
  'Wait. If it starts over again and again, read its log. Compare the server.N lines of all servers, and raise initLimit.':
    '请等待。如果同步反复重来，请查看其日志，比较各服务器的 server.N 行，并调大 initLimit。',
  '%s %s': '%s%s',
  'server %s': '服务器 %s',
  'the quorum port of server %s': '服务器 %s 的集群通信端口',
  'The name of %s does not resolve (%s).': '无法解析%s 的主机名（%s）。',
  'The connection with %s fails (%s).': '无法连接%s（%s）。',
  'The TLS handshake with %s fails (%s).': '与%s 的 TLS 握手失败（%s）。',
  'The SASL login with %s fails (%s).': '与%s 的 SASL 认证失败（%s）。',
  'Check the server.N line and DNS.': '请检查 server.N 配置和 DNS。',
  'If that server runs, check its log, the network and the firewall.': '如果该服务器在运行，请检查其日志、网络和防火墙。',
  'Check the certificates, the trust stores and sslQuorum on both servers.': '请检查两台服务器的证书、信任库和 sslQuorum。',
  'Check the JAAS files and quorum.auth.* on both servers, and the KDC if there is one.':
    '请检查两台服务器的 JAAS 文件和 quorum.auth.*；如果使用 Kerberos，还要检查 KDC。',
  '%s of %s voters can be reached': '%2$s 台投票服务器中有 %1$s 台可达',
  'This server has no leader, so clients can only read: %s.': '该服务器没有 leader，客户端只能读取：%s。',
  'This server has no leader and serves no clients: %s.': '该服务器没有 leader，无法提供服务：%s。',
  'Too many voters are empty or rejoining. Start all voters. If data is lost, see docs/troubleshooting.md#the-majority-is-lost.':
    '没有数据或正在重新加入的投票服务器过多。请启动所有投票服务器。如果数据已丢失，请参见 docs/troubleshooting.zh-CN.md。',
  'This server has given up its history. Start the other voters, and do not recover: this server joins when they have a leader that lists it as a voter.':
    '该服务器已放弃自己的历史。请启动其他投票服务器，不要执行恢复：它们选出 leader 并将该服务器列为投票服务器后，它会自动加入。',
  'Read this server\'s log: it says what the server waits for. Check that the quorum ports can be reached, and that all servers have the same server.N lines.':
    '查看该服务器的日志，了解它在等待什么。确认集群通信端口可达，且各服务器的 server.N 行相同。',
  'Start the missing servers. If they run, wait a moment, and then check the network. If they cannot return, see docs/troubleshooting.md#the-majority-is-lost.':
    '启动缺少的服务器。如果它们在运行，请稍等，再检查网络。如果它们无法恢复，请参见 docs/troubleshooting.zh-CN.md。',
  'The ensemble has no spare voter: with the voters %s, one failure can stop it.':
    '集群没有冗余：投票服务器为 %s，一台故障就可能中断服务。',
  'Run three or five voters.': '请部署三台或五台投票服务器。',
  'Let at least three servers vote, with equal weights. After a recovery, complete the steps in docs/troubleshooting.md#the-majority-is-lost.':
    '请让至少三台服务器以相同权重参与投票。如果刚做过恢复，请完成 docs/troubleshooting.md#the-majority-is-lost 中的其余步骤。',
  'The ensemble has no spare voter: only %s of %s voters are in sync.':
    '集群没有冗余：%2$s 台投票服务器中只有 %1$s 台已同步。',
  'Bring the other voters back. Until then, do not stop or restart a server.':
    '请恢复其他投票服务器。在此之前，不要停止或重启任何服务器。',
  'Server %s is down or unreachable.': '服务器 %s 已宕机或不可达。',
  'Servers %s are down or unreachable.': '服务器 %s 已宕机或不可达。',
  'Start what is down, or check the network. Replace a server that is lost for good.':
    '启动宕机的服务器，或检查网络。无法恢复的服务器请替换。',
  'Server %s does not keep up with the writes.': '服务器 %s 跟不上写入。',
  'Servers %s do not keep up with the writes.': '服务器 %s 跟不上写入。',
  'Check the disk, the network and the pauses of the JVM there.': '检查其磁盘、网络和 JVM 停顿。',

  'Flushes of the txn log are slow: %s ms on average in the last minute, and %s of %s above fsync.warningthresholdms.':
    '事务日志刷盘缓慢：最近一分钟平均 %1$s ms，%3$s 次中有 %2$s 次超过 fsync.warningthresholdms。',
  'Find what else uses the disk, or give the txn log a disk of its own (dataLogDir).':
    '排查占用磁盘的其他进程，或为事务日志使用独立磁盘（dataLogDir）。',

  'Writes that add data are rejected: the tree takes %s.': '增加数据的写入会被拒绝：数据树已占用 %s。',
  'New watches and credentials are rejected: on this server they take %s.':
    '新的 watch 和凭据会被拒绝：它们在该服务器上已占用 %s。',
  'The tree takes %s.': '数据树已占用 %s。',
  'Watches and credentials on this server take %s.': '该服务器上的 watch 和凭据已占用 %s。',
  'Delete znodes, or raise ZK_SERVER_HEAP.': '删除 znode，或调大 ZK_SERVER_HEAP。',
  'Server %s sets the limit. Delete znodes, or raise ZK_SERVER_HEAP on every voter. If that server is gone, restart the others.':
    '上限由服务器 %s 决定。请删除 znode，或在每个投票成员上调大 ZK_SERVER_HEAP。如果该服务器已不存在，请重启其余服务器。',
  'The heap can run out: the tree takes %s, and the memory limit of %s is suspended, as the tree has grown without it.':
    '堆内存可能耗尽：数据树已占用 %s。这些数据不是在内存上限（%s）之下写入的，该上限暂不生效。',
  'This observer serves no clients: its heap is too small for a tree of %s.': '该 observer 已停止服务：堆内存放不下 %s 的数据树。',
  'Set ZK_SERVER_HEAP=%s or more, and restart this server.': '将 ZK_SERVER_HEAP 设为 %s 或更大，然后重启该服务器。',
  'This server serves no clients: its heap is too small.': '该服务器已停止服务：堆内存太小。',
  'Raise ZK_SERVER_HEAP, or delete znodes. The server tries again by itself.': '调大 ZK_SERVER_HEAP，或删除 znode。服务器会自动重试。',
  'Subtrees that have grown: %s.': '增长的子树：%s。',
  'Find the client with the most watches with quorate clients, and restart it. Or raise ZK_SERVER_HEAP.':
    '用 quorate clients 找出 watch 最多的客户端并重启它，或调大 ZK_SERVER_HEAP。',
  '%s, which is %s of the memory limit of %s': '%1$s，为内存上限（%3$s）的 %2$s',

  'No leader can be elected: without the voters that are empty or rejoining (%s), there is no quorum.':
    '无法选出 leader：除去没有数据或正在重新加入的投票服务器（%s）后，达不到多数派。',
  'Start all voters, and bring back any data directories that are missing. If they are lost for good, stop the server with the newest data and run quorate recover there.':
    '启动所有投票服务器，并恢复缺失的数据目录。如果已永久丢失，请停止数据最新的服务器，并在该服务器上运行 quorate recover。',
  'The ensemble waits for all its voters, because those that run have no data. That is normal at the first start. Start the missing voters (%s). Only if they will never run, %s':
    '正在运行的投票服务器都没有数据，所以集群要等全部投票服务器到齐。首次启动时这是正常现象。请启动缺席的投票服务器（%s）。只有确定它们不会再运行时，才需要%s',
  'Start the missing voters (%s): they may have writes that the others lack. If they run, give them the same server.N lines. If they are lost for good, %s':
    '启动缺席的投票服务器（%s）：它们可能持有其他服务器没有的写入。如果它们正在运行，请给它们相同的 server.N 行。如果已永久丢失，请%s',
  'server %s':
    '服务器 %s',
  'servers %s':
    '服务器 %s',
  'The served data, on %s: %s.':
    '正在提供服务的数据（%s）：%s。',
  'The data that waits on %s: %s.':
    '等待中的数据（%s）：%s。',
  'Start the missing voters (%s): the running ones have different histories. %s If they are lost for good, stop the server whose data you need, run quorate recover ZOO_CFG --keep-members there, and start it.':
    '启动缺席的投票服务器（%s）：正在运行的服务器持有不同的历史。%s 如果已永久丢失，请停止持有所需数据的服务器，在其上运行 quorate recover ZOO_CFG --keep-members，然后启动它。',
  'no details were reported; see quorate status --all':
    '未报告详情，请查看 quorate status --all',
  'txns up to zxid %s':
    '事务到 zxid %s',
  '%s znodes, last write at zxid %s':
    '%s 个 znode，最后一次写入为 zxid %s',
  '%s znodes, last write at %s (zxid %s)':
    '%s 个 znode，最后一次写入于 %s（zxid %s）',
  'To keep the data of %s, run %s.':
    '要保留服务器 %s 的数据，请运行 %s。',
  'The newest data is in damaged files. To go on from what can be read, %s':
    '最新的数据位于损坏的文件中。要从仍可读取的部分继续，请%s',
  'Servers with writes of another history wait, and serve no clients: %s.':
    '以下服务器持有另一份历史的写入，正在等待，不提供服务：%s。',
  'Server %s serves apart from the other voters.': '服务器 %s 正脱离其他投票服务器单独提供服务。',
  "Server %s serves as the only voter. To end that, put the ensemble's server.N lines back into its zoo.cfg, and restart it. After quorate recover, they are in its zoo.cfg.before-recovery-EPOCH.":
    '服务器 %s 正作为唯一的投票服务器提供服务。要结束这种状态，请把集群的 server.N 各行写回它的 zoo.cfg，然后重启它。执行过 quorate recover 时，这些行在它的 zoo.cfg.before-recovery-EPOCH 中。',
  '%s To keep the data that is served, run %s. To keep the data of a waiting server instead, stop it and all serving servers but one, run quorate recover ZOO_CFG on it, and follow the printed steps.':
    '%s要保留正在提供服务的数据，请运行 %s。如果要改为保留某台等待中的服务器的数据，请停止它，并让正在提供服务的服务器只剩一台运行，然后在等待的那台上运行 quorate recover ZOO_CFG，按输出的步骤操作。',
  "This server's znodes differ from its last leader's, so it does not lead. Start the other voters. To let it lead with what its files contain, restart it.":
    '本服务器的 znode 与上一任 leader 不一致，因此不担任 leader。请启动其他投票服务器。要让它以文件中的数据担任 leader，请重启它。',
  'No voter has a history with which it may lead. If an observer has the data, stop it, and run quorate recover ZOO_CFG there. If this server was recovered, put its zoo.cfg.before-recovery-EPOCH back. Otherwise bring the data directories back, or %s':
    '没有投票服务器持有可用于担任 leader 的历史。如果某台 observer 还有数据，请停止它，并在其上执行 quorate recover ZOO_CFG。如果本服务器执行过 recover，请放回它的 zoo.cfg.before-recovery-EPOCH。否则请恢复数据目录，或%s',
  'stop server %s, run quorate recover ZOO_CFG --keep-members --allow-empty there, and start it. The ensemble then has no znodes.':
    '停止服务器 %s，在其上运行 quorate recover ZOO_CFG --keep-members --allow-empty，然后启动它。此后集群中没有任何 znode。',
  'stop server %s, run quorate recover ZOO_CFG --keep-members there, and start it. Writes after zxid %s are then lost.':
    '停止服务器 %s，在其上运行 quorate recover ZOO_CFG --keep-members，然后启动它。zxid %s 之后的写入将丢失。',
  'This server is new or has lost its data, and is rejoining.':
    '该服务器是新服务器或丢失了数据，正在加入集群。',
  'This server has damaged files, and is rejoining.': '该服务器有文件损坏，正在重新加入集群。',
  'This server has a history that the ensemble has abandoned, and is rejoining.': '该服务器的历史已被集群放弃，正在重新加入集群。',
  'This server was started on an older copy of its data, and is rejoining.': '该服务器使用了较旧的数据副本启动，正在重新加入集群。',
  "Server %s is rejoining: it waits for the leader's data.":
    '服务器 %s 正在加入集群，等待 leader 的数据。',
  "Servers %s are rejoining: they wait for the leader's data.":
    '服务器 %s 正在加入集群，等待 leader 的数据。',
  'Keep the other voters running. A rejoining server does not vote until they have a leader and it has that leader\'s data.':
    '保持其他投票服务器运行。在它们选出 leader、且重新加入的服务器取得 leader 的数据之前，该服务器不参与投票。',
};
