; SPDX-FileCopyrightText: 2026 The Gordian authors
; SPDX-License-Identifier: Apache-2.0
;
; Per-user installation, so it works on a company laptop without administrator privileges. /S installs silently.
Target amd64-unicode
SetCompressor /SOLID lzma
RequestExecutionLevel user
ManifestDPIAware true
Name "Gordian ${VERSION}"
OutFile "${OUT}"
InstallDir "$LOCALAPPDATA\Programs\Gordian"
!define UNINSTALL "Software\Microsoft\Windows\CurrentVersion\Uninstall\Gordian"

!include MUI2.nsh
!define MUI_ICON "${ICON}"
!define MUI_FINISHPAGE_RUN "$INSTDIR\gordian.exe"
!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE Russian

Section
    SetOutPath "$INSTDIR"
    File /r "${TREE}/*"
    WriteUninstaller "$INSTDIR\uninstall.exe"
    CreateShortcut "$SMPROGRAMS\Gordian.lnk" "$INSTDIR\gordian.exe"
    WriteRegStr HKCU "Software\Classes\.gordian" "" "Gordian.Case"
    WriteRegStr HKCU "Software\Classes\Gordian.Case\shell\open\command" "" '"$INSTDIR\gordian.exe" "%1"'
    WriteRegStr HKCU "${UNINSTALL}" DisplayName "Gordian"
    WriteRegStr HKCU "${UNINSTALL}" DisplayVersion "${VERSION}"
    WriteRegStr HKCU "${UNINSTALL}" DisplayIcon "$INSTDIR\gordian.exe"
    WriteRegStr HKCU "${UNINSTALL}" Publisher "The Gordian authors"
    WriteRegStr HKCU "${UNINSTALL}" UninstallString '"$INSTDIR\uninstall.exe"'
SectionEnd

; Delete files by name, because the directory may contain unrelated files. Cases and journals are kept.
Section Uninstall
    Delete "$INSTDIR\gordian.exe"
    Delete "$INSTDIR\gordianctl.exe"
    Delete "$INSTDIR\demo.html"
    Delete "$INSTDIR\Qt6*.dll"
    Delete "$INSTDIR\libstdc++-6.dll"
    Delete "$INSTDIR\libgcc_s_seh-1.dll"
    Delete "$INSTDIR\libwinpthread-1.dll"
    Delete "$INSTDIR\platforms\qwindows.dll"
    Delete "$INSTDIR\sqldrivers\qsqlite.dll"
    Delete "$INSTDIR\tls\qschannelbackend.dll"
    Delete "$INSTDIR\licenses\*.txt"
    Delete "$INSTDIR\fonts\Inter-*"
    Delete "$INSTDIR\fonts\JetBrainsMono-*"
    Delete "$INSTDIR\uninstall.exe"
    RMDir "$INSTDIR\fonts"
    RMDir "$INSTDIR\platforms"
    RMDir "$INSTDIR\sqldrivers"
    RMDir "$INSTDIR\tls"
    RMDir "$INSTDIR\licenses"
    RMDir "$INSTDIR"
    Delete "$SMPROGRAMS\Gordian.lnk"
    DeleteRegKey HKCU "Software\Classes\.gordian"
    DeleteRegKey HKCU "Software\Classes\Gordian.Case"
    DeleteRegKey HKCU "${UNINSTALL}"
SectionEnd
