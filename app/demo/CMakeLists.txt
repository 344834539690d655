if(LINUX)
    gordian_add_module(demo
        SOURCES demonode.cpp demopki.cpp recordeddemos.cpp recording.cpp timeshift.cpp
        LINK gordian_core gordian_transport
        PRIVATE_LINK OpenSSL::Crypto)
    # Recordings consist of many small data files; see resources/demo/README.md.
    file(GLOB_RECURSE recordings CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/demo/story/* ${CMAKE_SOURCE_DIR}/resources/demo/*.sh)
else()
    gordian_add_module(demo SOURCES recordeddemos.cpp recordednode.cpp LINK gordian_core gordian_transport)
    target_compile_definitions(gordian_demo PRIVATE GORDIAN_DEMO_CASE="$<$<PLATFORM_ID:Darwin>:../Resources/>demo.html")
endif()

# It runs a POSIX shell on this machine.
if(UNIX)
    target_sources(gordian_demo PRIVATE sshserver.cpp sshserverauth.cpp sshserverchannel.cpp sshserverconnection.cpp)
    target_link_libraries(gordian_demo PRIVATE PkgConfig::LIBSSH)
endif()

file(GLOB healthy CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/demo/healthy/*)
qt_add_resources(gordian_demo demo_recordings PREFIX /gordian/demo BASE ${CMAKE_SOURCE_DIR}/resources/demo
                 FILES ${recordings} ${healthy})
