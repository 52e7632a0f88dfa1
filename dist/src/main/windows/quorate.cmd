@echo off
rem Runs a command of Quorate. `quorate help` lists the commands.
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
%JAVA% %QUORATE_OPTIONS% -Dquorate.keyboard=true "-Dquorate.config=%ZOOCFG%" "-Dquorate.command=%~f0" %CLIENT_JVMFLAGS% %JVMFLAGS% io.quorate.mains.WindowsMain %*
exit /b %ERRORLEVEL%
