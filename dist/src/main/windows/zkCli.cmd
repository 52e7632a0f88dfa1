@echo off
rem ZooKeeper's command-line client.
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
%JAVA% %QUORATE_OPTIONS% %CLIENT_JVMFLAGS% %JVMFLAGS% org.apache.zookeeper.ZooKeeperMain %*
exit /b %ERRORLEVEL%
