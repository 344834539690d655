# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Builds from source, so no signing or notarization is needed. Not yet run on a Mac. installer/macos/install copies this
# formula into a local tap and fills in the URL of this clone.
class Gordian < Formula
  desc "Finds the root cause when a Kubernetes cluster fails to start"
  license "Apache-2.0"
  head "@CLONE@", using: :git, branch: "@BRANCH@"

  depends_on "cli11" => :build
  depends_on "cmake" => :build
  depends_on "librsvg" => :build
  depends_on "ninja" => :build
  depends_on "nlohmann-json" => :build
  depends_on "pkgconf" => :build
  depends_on "qttools" => :build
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

  # Header-only library with no Homebrew formula.
  resource "dtl" do
    url "https://github.com/cubicdaiya/dtl.git", tag: "v1.21"
  end

  # Homebrew has these fonts only as casks, which a formula cannot depend on.
  resource "inter" do
    url "https://github.com/rsms/inter.git", tag: "v3.19"
  end

  resource "jetbrains-mono" do
    url "https://github.com/JetBrains/JetBrainsMono.git", tag: "v2.304"
  end

  def install
    resource("dtl").stage buildpath/"build/dtl"
    ENV.append "CXXFLAGS", "-isystem #{buildpath}/build/dtl"
    system "cmake", "-S", ".", "-B", "build/brew", "-G", "Ninja", "-DGORDIAN_TESTS=OFF", "-DGORDIAN_WERROR=OFF", *std_cmake_args
    system "cmake", "--build", "build/brew"
    system "cmake", "--install", "build/brew"
    fonts = prefix/"gordian.app/Contents/Resources/fonts"
    resource("inter").stage { fonts.install Dir["docs/font-files/Inter-{Regular,Medium,SemiBold,Bold}.otf"], "LICENSE.txt" }
    resource("jetbrains-mono").stage { fonts.install Dir["fonts/ttf/JetBrainsMono-{Regular,Bold}.ttf"], "OFL.txt" }
    bin.write_exec_script prefix/"gordian.app/Contents/MacOS/gordian"
  end

  test do
    assert_match "cgroup", shell_output("#{bin}/gordianctl diagnose --demo", 3)
  end
end
