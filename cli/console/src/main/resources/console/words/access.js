// Chinese for what only an operator may see or do.

export const ACCESS = {
  '(hidden)': '（已隐藏）',
  'Enter the token': '输入令牌',
  'To see sessions and logins, and to operate the ensemble:': '查看会话和登录名，或操作集群：',
  "Not authorized. Open Sign in, and enter the token from the server's file admin.token. Or sign in as the super user, or as a user whom the ACL of / names with all permissions.":
    '没有权限。请点击“登录”，输入服务器上 admin.token 文件中的令牌。也可以用超级用户登录，或用 / 的 ACL 中明确列出且拥有全部权限的用户登录。',
  'A server shows login names only in its own console, and only to an operator. To enter its token, open Sign in there.':
    '每台服务器只在自己的控制台中向运维人员显示登录名。请在该控制台点击“登录”并输入令牌。',
};
