@echo off
rem Prints what is in a snapshot.
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
%JAVA% %QUORATE_OPTIONS% %CLIENT_JVMFLAGS% %JVMFLAGS% org.apache.zookeeper.server.SnapshotFormatter %*
exit /b %ERRORLEVEL%
