@echo off
rem Starts Entrain on Windows, like the script "entrain" on other systems. In a source tree, builds Entrain first if necessary. In a
rem distribution, this script is there twice, beside the folder lib and in bin.
rem   JAVA_HOME           the JDK to try first
rem   ENTRAIN_JAVA_OPTS   options for the JVM, e.g. -Xmx16g; they override those set here
rem   ENTRAIN_JAVA_COMMAND=print   prints the command line of Java instead of running it, for the Python package
setlocal EnableExtensions DisableDelayedExpansion
set "LEAST_JAVA=25"
set "ROOT=%~dp0"
set "JAR=%ROOT%cli\target\quick\entrain.jar"
set "BUILT=%ROOT%cli\target\quick\entrain.digest"
set "LOG=%ROOT%target\quick\build.log"
set "INSTALLATION=%ROOT%..\"
if exist "%ROOT%lib\compute.options" set "INSTALLATION=%ROOT%"

set "JDK="
rem In archives for machines without Java.
if exist "%INSTALLATION%runtime\bin\java.exe" set "JDK=%INSTALLATION%runtime"
if not defined JDK call :find_jdk
set "INSTALL=To get both a JDK and Maven with Scoop: scoop bucket add java; scoop install temurin%LEAST_JAVA%-jdk maven"
if exist "%INSTALLATION%lib\compute.options" set "INSTALL=To get one: winget install EclipseAdoptium.Temurin.%LEAST_JAVA%.JDK"
if not defined JDK (
  echo entrain: needs a JDK of release %LEAST_JAVA% or newer. %INSTALL% 1>&2
  exit /b 1
)
if exist "%INSTALLATION%lib\compute.options" (
  set "CLASSES=%INSTALLATION%lib\*"
  set "OPTIONS=%INSTALLATION%lib\compute.options"
) else (
  set "CLASSES=%JAR%"
  set "OPTIONS=%ROOT%cli\compute.options"
  call :up_to_date
  if errorlevel 1 call :build
  if errorlevel 1 exit /b 1
)

set "MEMORY=-XX:MaxRAMPercentage=75"
set "COLLECTOR=-XX:+UseSerialGC"
set "PROFILE=-XX:TieredStopAtLevel=1"
rem COMMAND is the first argument, or the one after --debug. The others are not looked at, because cmd.exe would interpret them again.
set "COMMAND=%~1"
if "%COMMAND%"=="--debug" set "COMMAND=%~2"
rem These commands simulate. The others only read, print or draw, and must start quickly.
for %%c in (quickstart fit cross-validate embed train-task plan init import train test perturb sweep analyse analyze compare shell verify devices node engine) do (
  if "%COMMAND%"=="%%c" (
    set "COLLECTOR=-XX:+UseParallelGC"
    set "PROFILE=@%OPTIONS%"
  )
)
rem Checksums, encryption and large recordings are fast only with the second compiler.
for %%c in (submit fetch convert inspect) do if "%COMMAND%"=="%%c" set "PROFILE=-XX:+TieredCompilation"
rem A node returns unused heap to its job. If it runs out of memory, it must exit, so that its supervisor can restart it.
if "%COMMAND%"=="node" set "MEMORY=%MEMORY% -XX:+UseAdaptiveSizePolicyWithSystemGC -XX:+ExitOnOutOfMemoryError"
rem The process in which Python runs its commands returns unused heap while it waits for the next one.
if "%COMMAND%"=="engine" set "MEMORY=%MEMORY% -XX:+UseAdaptiveSizePolicyWithSystemGC"
rem By default, CUDA has only 8 queues for the streams of the networks that share a GPU.
if not defined CUDA_DEVICE_MAX_CONNECTIONS set "CUDA_DEVICE_MAX_CONNECTIONS=32"
rem The JVM does not start with two garbage collectors.
for %%o in (%ENTRAIN_JAVA_OPTS%) do for %%g in (Serial Parallel G1 Z Shenandoah Epsilon) do if "%%~o"=="-XX:+Use%%gGC" set "COLLECTOR="
set "COMMON=--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.awt.headless=true %MEMORY% %COLLECTOR%"
rem Programs read standard output, so the warnings of the JVM must go elsewhere.
set "COMMON=%COMMON% -Xlog:all=off -Xlog:all=warning:stderr -XX:+DisplayVMOutputToStderr"
if "%ENTRAIN_JAVA_COMMAND%"=="print" goto print_command
rem The commands that Entrain suggests begin with the path of this script, unless it is installed.
set "TYPED=%ROOT%entrain"
if /i "%ROOT%"=="%CD%\" set "TYPED=.\entrain"
for %%e in (entrain.cmd entrain.exe) do if not "%%~$PATH:e"=="" set "TYPED=entrain"
"%JDK%\bin\java.exe" %COMMON% "%PROFILE%" "-Dentrain.typed=%TYPED%" %ENTRAIN_JAVA_OPTS% -cp "%CLASSES%" io.entrain.cli.Main %*
exit /b %ERRORLEVEL%

:find_jdk
if defined JAVA_HOME call :try_jdk "%JAVA_HOME%"
for %%j in (javac.exe) do if not "%%~$PATH:j"=="" for %%h in ("%%~dp$PATH:j..") do call :try_jdk "%%~fh"
for %%r in ("%ProgramFiles%\Eclipse Adoptium" "%ProgramFiles%\Java" "%ProgramFiles%\Microsoft" "%ProgramFiles%\Zulu" "%USERPROFILE%\.jdks") do (
  if exist "%%~r" for /d %%h in ("%%~r\*") do call :try_jdk "%%~fh"
)
exit /b 0

:try_jdk
if defined JDK exit /b 0
if not exist "%~1\bin\javac.exe" exit /b 0
if not exist "%~1\release" exit /b 0
set "VERSION="
for /f "tokens=2 delims==" %%v in ('findstr /b "JAVA_VERSION=" "%~1\release"') do set "VERSION=%%~v"
if not defined VERSION exit /b 0
for /f "delims=.-+" %%m in ("%VERSION%") do if %%m GEQ %LEAST_JAVA% set "JDK=%~1"
exit /b 0

rem Succeeds if no source is newer than the build. Uses PowerShell, because batch files cannot compare times.
:up_to_date
if not exist "%JAR%" exit /b 1
if not exist "%BUILT%" exit /b 1
set "CHECK=$modules = 'config', 'hdf5', 'engine', 'recordings', 'training', 'perturbation', 'comparison', 'fit', 'analysis', 'request', 'result', 'job', 'gpu-worker', 'cluster', 'cli';"
set "CHECK=%CHECK% $files = @('pom.xml') + ($modules | ForEach-Object { $_ + '\pom.xml' });"
set "CHECK=%CHECK% $folders = $modules | ForEach-Object { $_ + '\src\main' };"
set "CHECK=%CHECK% $built = (Get-Item -LiteralPath $env:BUILT).LastWriteTimeUtc;"
set "CHECK=%CHECK% Set-Location -LiteralPath $env:ROOT;"
set "CHECK=%CHECK% $newer = @(Get-Item $files) + @(Get-ChildItem $folders -Recurse) | Where-Object { $_.LastWriteTimeUtc -gt $built };"
powershell -NoProfile -Command "%CHECK% if ($newer) { exit 1 }"
exit /b %ERRORLEVEL%

:build
where mvn >nul 2>nul
if errorlevel 1 (
  echo entrain: needs Apache Maven 3.10 or newer to build itself. %INSTALL% 1>&2
  exit /b 1
)
set "REASON=first use, building; this takes about half a minute"
if exist "%JAR%" set "REASON=the sources have changed, building; this takes about half a minute"
echo entrain: %REASON% (log: "%LOG%") 1>&2
if not exist "%ROOT%target\quick" mkdir "%ROOT%target\quick"
set "JAVA_HOME=%JDK%"
call mvn -q -B -f "%ROOT%pom.xml" -Dquick package >"%LOG%" 2>&1
if not errorlevel 1 exit /b 0
echo entrain: the build failed; its log is "%LOG%" 1>&2
exit /b 1

:print_command
set ENTRAIN_JAVA_COMMAND="%JDK%\bin\java.exe" %COMMON% "%PROFILE%" %ENTRAIN_JAVA_OPTS% -cp "%CLASSES%" io.entrain.cli.Main
set ENTRAIN_JAVA_COMMAND
exit /b 0
