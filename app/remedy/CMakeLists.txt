# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_module(remedy
    SOURCES changefix.cpp changejson.cpp changetext.cpp combinedfix.cpp editor.cpp effect.cpp locate.cpp objectnames.cpp
            offers.cpp readers.cpp remedy.cpp reverts.cpp
            resources/apiresources.cpp resources/fileresources.cpp resources/hostresources.cpp resources/kubeadmfiles.cpp
            resources/networkresources.cpp resources/resource.cpp
    LINK gordian_core gordian_knowledge gordian_state
    PRIVATE_LINK gordian_guard gordian_kube)
qt_add_resources(gordian_remedy remedy_script PREFIX /gordian/remedy BASE script
                 FILES script/api.sh script/images.sh script/iptables.sh script/kubeadm.sh script/nftables.sh script/package.sh)
