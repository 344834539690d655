gordian_add_module(drawing
    SOURCES designtokens.cpp drawing.cpp edgerouter.cpp graphcontent.cpp graphfigures.cpp graphpainter.cpp
            graphpicture.cpp graphplan.cpp graphtext.cpp iconoutline.cpp timelinepicture.cpp
    LINK gordian_core
    PRIVATE_LINK Qt6::Gui)
file(GLOB icons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/icons/*.svg)
qt_add_resources(gordian_drawing drawing_icons PREFIX /drawing BASE ${CMAKE_SOURCE_DIR}/resources FILES ${icons})
