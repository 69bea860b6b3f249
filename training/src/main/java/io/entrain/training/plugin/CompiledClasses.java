package io.entrain.training.plugin;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;

/** Keeps the classes that the compiler writes in memory, and loads them. */
final class CompiledClasses extends ForwardingJavaFileManager<StandardJavaFileManager> {
  /** Name of the class loaders. Stack traces contain it. */
  static final String LOADER_NAME = "plugin";

  private final Map<String, ByteArrayOutputStream> classes = new LinkedHashMap<>();

  CompiledClasses(StandardJavaFileManager files) {
    super(files);
  }

  Iterable<? extends JavaFileObject> sources(Path file) {
    return fileManager.getJavaFileObjects(file);
  }

  Set<String> names() {
    return classes.keySet();
  }

  Class<?> load(String name) {
    try {
      return new Loader(classes).loadClass(name);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(name + " was compiled but cannot be found", e);
    }
  }

  @Override
  public JavaFileObject getJavaFileForOutput(Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    classes.put(className, bytes);
    return new SimpleJavaFileObject(URI.create("memory:///" + className.replace('.', '/') + kind.extension), kind) {
      @Override
      public OutputStream openOutputStream() {
        return bytes;
      }
    };
  }

  private static final class Loader extends ClassLoader {
    private final Map<String, ByteArrayOutputStream> classes;

    private Loader(Map<String, ByteArrayOutputStream> classes) {
      super(LOADER_NAME, PluginLoader.class.getClassLoader());
      this.classes = classes;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      ByteArrayOutputStream bytecode = classes.get(name);
      if (bytecode == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = bytecode.toByteArray();
      return defineClass(name, bytes, 0, bytes.length);
    }
  }
}
