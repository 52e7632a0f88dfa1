@echo off
rem Prints the sizes of the subtrees in a snapshot.
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
%JAVA% %QUORATE_OPTIONS% %CLIENT_JVMFLAGS% %JVMFLAGS% org.apache.zookeeper.server.SnapshotRecursiveSummary %*
exit /b %ERRORLEVEL%
