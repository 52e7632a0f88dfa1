// Chinese translations for the znode page. The keys are the English texts.

export const CHINESE = {
  // the tree
  'Select several': '多选',
  Cancel: '取消',
  unsaved: '未保存',
  'filter children of {path}': '筛选 {path} 的子节点',
  'A part of the name; * stands for any characters': '名称的一部分；* 代表任意字符',
  'more … ({total} children)': '更多……（共 {total} 个子节点）',
  'only {filter}; show all {total}': '仅显示 {filter}；显示全部 {total} 个',
  '… from the beginning': '……从头显示',

  // the open znode
  'Loading …': '加载中……',
  'Not saved yet:': '尚未保存：',
  '{path} does not exist.': '{path} 不存在。',
  '{path} has been deleted.': '{path} 已被删除。',
  'Your text is not saved:': '你的文本尚未保存：',
  'Create it …': '创建…',
  'The ACL does not allow you to read {path}. Sign in as a user who may do it.':
    'ACL 不允许你读取 {path}。请以有权限的用户登录。',
  'This console is read-only. To make changes here, set console.changes=true in zoo.cfg and run quorate reload.':
    '控制台为只读。如需在此修改，请在 zoo.cfg 中设置 console.changes=true，再运行 quorate reload。',
  'Permissions (ACL)': '权限（ACL）',
  Watches: 'watch',

  // data
  empty: '空',
  'no data (null)': '无数据（null）',
  'binary data': '二进制数据',
  'compressed ({format}); shown and edited unpacked': '已压缩（{format}）；解压后显示和编辑',
  'only the first {size} are shown': '仅显示前 {size}',
  Format: '格式化',
  'save on one line': '保存为一行',
  Discard: '放弃修改',
  'Upload …': '上传…',
  Download: '下载',
  'Nothing has changed.': '没有修改。',
  'This is not valid JSON': '不是有效的 JSON',
  'Save it anyway': '仍然保存',
  'Replace the data of {path}?': '替换 {path} 的数据？',
  '{before} are replaced by {name} with {after}.': '{before} 的数据将被 {name}（{after}）替换。',
  Replace: '替换',
  '{name} has {size}; a znode holds up to {limit} (jute.maxbuffer).':
    '{name} 大小为 {size}；znode 最多可存 {limit}（jute.maxbuffer）。',
  'Somebody else has changed these data since you began to type. Your text is not saved.':
    '你开始编辑后，他人修改了数据。你的文本尚未保存。',
  Compare: '比较',
  'Discard my text': '放弃我的文本',
  'Overwrite with my text': '用我的文本覆盖',
  '− stored now, + your text': '− 当前数据，+ 你的文本',
  'The stored data are binary.': '当前数据是二进制的。',

  // permissions
  'For znodes with an ACL: the user and password of addauth digest, or of SASL.': '用于有 ACL 的 znode：addauth digest 或 SASL 的用户名和密码。',
  read: '读',
  write: '写',
  create: '创建',
  delete: '删除',
  admin: '管理',
  scheme: '方案',
  id: '标识',
  everybody: '所有人',
  'sign in first': '请先登录',
  'Password …': '密码…',
  'User and password': '用户和密码',
  'The ACL contains a hash of the password.': 'ACL 中保存的是密码的哈希值。',
  Use: '使用',
  Remove: '移除',
  'Add an entry': '添加一项',
  'Save the ACL': '保存 ACL',
  'Keep my entries': '保留我的条目',
  'also for all znodes below': '同时应用到所有后代节点',
  'An ACL needs at least one entry.': 'ACL 至少需要一项。',
  'The ACL of {count} znodes is saved.': '已保存 {count} 个 znode 的 ACL。',
  'This ACL is only shown to users whom it allows to read the znode.': '只有可读取该 znode 的用户才能看到此 ACL。',
  'Somebody else has changed this ACL since you began:': '你开始编辑后，他人修改了此 ACL：',
  'Lock yourself out?': '将自己锁在外面？',
  'With this ACL you can no longer read {path} or change its ACL. Only a user whom it allows, or the superuser, can undo this.':
    '使用此 ACL 后，你将无法读取 {path} 或修改其 ACL。只有 ACL 允许的用户或超级用户才能恢复。',

  // changes and watches
  'Reading the log …': '正在读取日志……',
  'The log files of this server contain no change of this znode that you may see.':
    '本服务器的日志文件中没有你可以查看的变更。',
  '(not readable for you)': '（你无权读取）',
  'Restore these data': '恢复此数据',
  'The data of {time} are restored.': '已恢复 {time} 的数据。',
  'No session watches exactly this znode.': '没有会话在此 znode 上设置 watch。',
  'Only sessions connected to this server are shown.': '仅显示连接到本服务器的会话。',
  Refresh: '刷新',

  // actions
  '{count} of {total} znodes are done.': '已完成 {count} 个 znode，共 {total} 个。',
  'The server is working on it. This cannot be cancelled.': '服务器正在处理，无法取消。',
  'Copy …': '复制…',
  'Move …': '移动…',
  'Import …': '导入…',
  Export: '导出',
  'Delete …': '删除…',
  'New znode': '新建 znode',
  'Missing parents are created.': '缺少的父节点会自动创建。',
  kind: '类型',
  persistent: '持久节点',
  'sequential: the server appends a number': '顺序节点：服务器追加编号',
  'container: deleted after its last child': '容器节点：最后一个子节点删除后自动删除',
  'with a TTL: deleted if it does not change': 'TTL 节点：长时间不变则自动删除',
  'sequential with a TTL': '带 TTL 的顺序节点',
  'TTL in seconds': 'TTL（秒）',
  permissions: '权限',
  'everybody may do everything': '所有人拥有全部权限',
  'the same ACL as the parent': '与父节点相同的 ACL',
  Create: '创建',
  'Created.': '已创建。',
  'Copy {path}': '复制 {path}',
  'Move or rename {path}': '移动或重命名 {path}',
  Move: '移动',
  'new path': '新路径',
  'All znodes below it go with it.': '所有后代节点一并处理。',
  'Incomplete, for lack of permissions. Znodes left out: {count}, such as {paths}': '权限不足，结果不完整：跳过了 {count} 个 znode，如 {paths}',
  'Znodes copied: {count}.': '已复制 {count} 个 znode。',
  'Znodes moved: {count}.': '已移动 {count} 个 znode。',
  'Delete {path}?': '删除 {path}？',
  'Delete {count} selected znodes?': '删除所选的 {count} 个 znode？',
  'Delete {count} znodes': '删除 {count} 个 znode',
  'There are no znodes below.': '没有后代节点。',
  'You may not see whether it has children. If it has, nothing is deleted.': '你无权查看它是否有子节点。如果有，则不会删除。',
  'Znodes below: {below}. They are deleted, too.': '其下的 {below} 个 znode 也会删除。',
  'That many are deleted in several steps. If one fails, the earlier ones stay deleted.':
    '数量较多，将分步删除。若某一步失败，之前已删除的不会恢复。',
  '{path} is deleted.': '已删除 {path}。',
  'Znodes deleted: {count}.': '已删除 {count} 个 znode。',
  'Znodes exported: {count}. Ephemerals are left out.': '已导出 {count} 个 znode，不含临时节点。',
  'Import {name}': '导入 {name}',
  'The file contains {count} znodes from {path}.': '文件包含 {path} 的 {count} 个 znode。',
  'import them to': '导入到',
  'overwrite znodes that exist': '覆盖已有的 znode',
  Import: '导入',
  'Stored as': '原始路径',
  'Znodes imported: {count}.': '已导入 {count} 个 znode。',

  // errors
  'This leader serves no clients (leaderServes=no). Use the console of a follower to see znodes.':
    '此 leader 不为客户端服务（leaderServes=no）。请在 follower 的控制台查看 znode。',
  'This server has no contact with a quorum. The page Overview shows which servers are missing.':
    '本服务器无法联系到多数派。“概览”页面会显示缺少哪些服务器。',
  'The server has not replied to the console. If you have asked for a change, check whether it was made.':
    '服务器没有回复控制台。如果你提交了修改，请检查它是否已生效。',
  'The server rejects this request. It may concern a system znode, or the servers may be at their memory limit.':
    '服务器拒绝此请求。它可能涉及系统节点，也可能是服务器已达到内存上限。',
  'Not done: {path} was deleted and created again meanwhile.': '未执行：{path} 在此期间被删除后又重新创建。',
  '{added} was created after the znodes were counted, so {path} is not deleted. Check the new number.':
    '{added} 是在统计之后创建的，因此未删除 {path}。请确认新的数量。',
  'The ACL does not allow this on {path}. Sign in as a user who may do it.':
    'ACL 不允许对 {path} 执行此操作。请以有权限的用户登录。',
  'The server rejects this user. Sign in again.': '服务器拒绝该用户。请重新登录。',
  'Not done: somebody else has changed {path} meanwhile.': '未执行：{path} 已被他人修改。',
  '{path} exists already. Choose another name.': '{path} 已存在。请换一个名称。',
  '{path} has got children meanwhile.': '{path} 在此期间有了子节点。',
  'An ephemeral znode cannot have children.': '临时节点不能有子节点。',
  'The parent of {path} is ephemeral and cannot have children.': '{path} 的父节点是临时节点，不能有子节点。',
  'The server rejects this ACL. Each entry needs a scheme that the server knows and a valid id.':
    '服务器拒绝此 ACL。每一项都需要服务器支持的方案和有效的标识。',
  'Not enforced without enforceQuota=true.': '未设置 enforceQuota=true，配额不会强制执行。',
  'This would exceed the quota of {path}.': '这将超出 {path} 的配额。',
  'This server does not support this. Znodes with a TTL need extendedTypesEnabled=true.':
    '服务器不支持此操作。TTL 节点需要 extendedTypesEnabled=true。',
  '{path} has {count} znodes below it; the console handles up to {limit} at once. Use quorate shell.':
    '{path} 之下有 {count} 个 znode；控制台一次最多处理 {limit} 个。请使用 quorate shell。',
  '{path} and the znodes below it have more than {limit} bytes. Use quorate shell.':
    '{path} 及其后代节点超过 {limit} 字节。请使用 quorate shell。',
  'Nothing was imported: the file has more than {limit} {unit}. Use quorate shell import FILE, which has no such limit.':
    '未导入任何内容：文件超过 {limit} {unit}。请使用 quorate shell import FILE，它没有此限制。',
  'bytes for one znode': '字节（单个 znode）',
  znodes: '个 znode',
  'sequence numbers': '个顺序号',
  'The console is busy with another import, export, copy or deletion. Try again later.':
    '控制台正在处理另一个导入、导出、复制或删除请求。请稍后重试。',
  '{path} and the znodes below it are too large to be moved at once. Copy them, then delete {path}.':
    '{path} 及其后代节点过大，无法一次移动。请先复制，再删除 {path}。',
  '{to} is {path} itself or below it. Choose another path.': '{to} 就是 {path} 或在其之下。请换一个路径。',
  '{path} cannot be deleted.': '{path} 不能删除。',
  '{path} is ephemeral and cannot be copied or moved.': '{path} 是临时节点，不能复制或移动。',
  'The ACL of {path} is only shown to users who can change it. Sign in as one.':
    '只有可修改 {path} 的 ACL 的用户才能看到它。请以这样的用户登录。',
  'The data are too large for a znode; the limit is {limit} bytes (jute.maxbuffer).':
    '数据过大；znode 的上限为 {limit} 字节（jute.maxbuffer）。',
  'Only {count} of {total} znodes are done. The next one failed: {reason}':
    '{total} 个 znode 中只完成了 {count} 个。下一个失败：{reason}',
};
