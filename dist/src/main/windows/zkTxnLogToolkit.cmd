@echo off
rem Prints the txns of a log file.
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
%JAVA% %QUORATE_OPTIONS% %CLIENT_JVMFLAGS% %JVMFLAGS% org.apache.zookeeper.server.persistence.TxnLogToolkit %*
exit /b %ERRORLEVEL%
