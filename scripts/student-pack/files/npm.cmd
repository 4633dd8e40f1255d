@"%~dp0node.exe" "%~dp0..\npm\bin\npm-cli.js" %*
