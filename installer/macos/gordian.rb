# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Builds from source, so nothing has to be signed or notarised. Never run on a Mac so far. installer/macos/install puts it into
# a tap of the account's own, with the address of the clone that it lies in.
class Gordian < Formula
  desc "Finds the one cause behind a Kubernetes cluster that does not come up"
  license "Apache-2.0"
  head "@CLONE@", using: :git, branch: "@BRANCH@"

  depends_on "cmake" => :build
  depends_on "librsvg" => :build
  depends_on "ninja" => :build
  depends_on "nlohmann-json" => :build
  depends_on "pkgconf" => :build
  depends_on "qttools" => :build
  depends_on "tl-expected" => :build
  depends_on "graphviz"
  depends_on "libarchive"
  depends_on "libssh"
  depends_on "openssl@3"
  depends_on "qtbase"
  depends_on "qtkeychain"
  depends_on "qtsvg"
  depends_on "re2"
  depends_on "sqlite"
  depends_on "tomlplusplus"
  depends_on "yaml-cpp"

  # Headers alone, and Homebrew has no formula for them.
  resource "dtl" do
    url "https://github.com/cubicdaiya/dtl.git", tag: "v1.21"
  end

  def install
    resource("dtl").stage buildpath/"build/dtl"
    ENV.append "CXXFLAGS", "-isystem #{buildpath}/build/dtl"
    system "cmake", "-S", ".", "-B", "build/brew", "-G", "Ninja", "-DGORDIAN_TESTS=OFF", "-DGORDIAN_WERROR=OFF", *std_cmake_args
    system "cmake", "--build", "build/brew"
    system "cmake", "--install", "build/brew"
    bin.write_exec_script prefix/"gordian.app/Contents/MacOS/gordian"
  end

  test do
    assert_match "cgroup", shell_output("#{bin}/gordianctl diagnose --demo", 3)
  end
end
