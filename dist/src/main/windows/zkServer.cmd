@echo off
rem Runs a server in this window, or with start, stop, restart and status in the background.
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
%JAVA% %QUORATE_OPTIONS% "-Dzookeeper.log.dir=%ZOO_LOG_DIR%" "-Dlogback.configurationFile=%QUORATE_HOME%\conf\logback.xml" ^
  -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=3 %SERVER_JVMFLAGS% %JVMFLAGS% io.quorate.mains.WindowsMain zkServer "%ZOOCFG%" %*
exit /b %ERRORLEVEL%
