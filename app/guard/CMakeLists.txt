# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_module(guard
    SOURCES allowedlists.cpp allowlist.cpp executables.cpp guardscript.cpp lineends.cpp referencedpaths.cpp secretartifact.cpp secretblobs.cpp secretpaths.cpp secretfilter.cpp secretlines.cpp secretmanifest.cpp secretnames.cpp secretobjects.cpp secretoutput.cpp secretrules.cpp secretshapes.cpp secretvalue.cpp secretwords.cpp
    LINK gordian_core PkgConfig::RE2)
qt_add_resources(gordian_guard guard_script PREFIX /gordian/guard BASE script
                 FILES script/allowedlists.awk script/allowlist.awk script/allowlist.txt script/secretblobs.awk
                       script/filter.awk script/number.sh script/secretlines.awk script/secretmanifest.awk script/secretnames.awk script/secretobjects.awk script/secretoutput.awk script/secretrules.awk script/secretrules.txt
                       script/secretshapes.awk script/secretvalue.awk script/secretwords.txt script/trust.sh script/executables.sh script/searchpath.sh)
