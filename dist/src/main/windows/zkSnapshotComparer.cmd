@echo off
rem Shows where two snapshots differ in size.
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
%JAVA% %QUORATE_OPTIONS% %CLIENT_JVMFLAGS% %JVMFLAGS% org.apache.zookeeper.server.SnapshotComparer %*
exit /b %ERRORLEVEL%
