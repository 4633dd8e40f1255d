@echo off
rem Opens a command prompt here that finds the Node.js and npm of this folder. pushd also takes a network drive.
pushd "%~dp0"
set "PATH=%CD%\node_modules\.bin;%PATH%"
echo Begin with:  npm run exercise -- 0.1 --start
cmd /k
