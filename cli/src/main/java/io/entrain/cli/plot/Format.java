package io.entrain.cli.plot;

import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2D;
import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2DFontTextDrawer;
import io.entrain.config.expression.ValueText;
import io.entrain.result.Figure;
import io.entrain.training.output.FigureKind;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.awt.image.RenderedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.apache.batik.svggen.ImageHandlerBase64Encoder;
import org.apache.batik.svggen.SVGGeneratorContext;
import org.apache.batik.svggen.SVGGraphics2D;
import org.apache.batik.svggen.SVGGraphics2DIOException;
import org.apache.batik.svggen.SimpleImageHandler;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** File formats of figures. */
public enum Format {
  /** One file with all pages; text in an embedded font. */
  PDF,
  /** One file per page; text as outlines. */
  SVG,
  /** One file per page, 300 dots per inch. */
  PNG;

  /** File extension, without the dot. */
  public String extension() {
    return kind().extension();
  }

  /** What its files look like. */
  public FigureKind kind() {
    return FigureKind.valueOf(name());
  }

  /** Parses the name of a format, ignoring case. */
  public static Format parse(String name) {
    return ValueText.choice("format", name, values());
  }

  /** The contents of the files of a figure: one for all pages, or one for each page. */
  List<byte[]> encode(Figure figure) {
    try {
      return encoder().encode(new Pages(figure));
    } catch (IOException e) {
      throw new FigureException("figure \"" + figure.title() + "\" cannot be drawn as " + this + ": " + e.getMessage(), e);
    }
  }

  private Encoder encoder() {
    return switch (this) {
      case PDF -> new PdfEncoder();
      case SVG -> new SvgEncoder();
      case PNG -> new PngEncoder();
    };
  }

  /** Encodes a figure. The same figure always gives the same bytes: no dates, no random identifiers. */
  sealed interface Encoder {
    List<byte[]> encode(Pages pages) throws IOException;
  }

  /** Writes one file per page. */
  private sealed interface PageEncoder extends Encoder {
    byte[] encode(Pages pages, int page) throws IOException;

    @Override
    default List<byte[]> encode(Pages pages) throws IOException {
      List<byte[]> files = new ArrayList<>();
      for (int page = 0; page < pages.count(); page++) {
        files.add(encode(pages, page));
      }
      return files;
    }
  }

  /** Writes one PDF with all pages, as vector graphics, with the characters used embedded as a font. */
  private static final class PdfEncoder implements Encoder {
    @Override
    public List<byte[]> encode(Pages pages) throws IOException {
      try (PDDocument document = new PDDocument();
          var fontFile = Typeface.open();
          TrueTypeFont glyphs = new TTFParser().parse(new RandomAccessReadBuffer(fontFile));
          var text = new PdfBoxGraphics2DFontTextDrawer()) {
        glyphs.setEnableGsub(false); // labels are measured without ligatures, and looking for them compiles a pattern for every word
        PDFont font = PDType0Font.load(document, glyphs, true);
        text.registerFont(Typeface.NAME, font);
        for (int page = 0; page < pages.count(); page++) {
          document.addPage(page(document, pages, page, text));
        }
        describe(document, pages);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        document.save(bytes);
        return List.of(bytes.toByteArray());
      }
    }

    private static PDPage page(PDDocument document, Pages pages, int index, PdfBoxGraphics2DFontTextDrawer text)
        throws IOException {
      float width = (float) pages.widthPt();
      float height = (float) pages.heightPt();
      PdfBoxGraphics2D canvas = new PdfBoxGraphics2D(document, width, height);
      canvas.setFontTextDrawer(text);
      canvas.setImageEncoder(new PdfImageEncoder());
      pages.draw(index, canvas);
      canvas.dispose();
      PDPage page = new PDPage(new PDRectangle(width, height));
      try (PDPageContentStream content = new PDPageContentStream(document, page)) {
        content.drawForm(canvas.getXFormObject());
      }
      return page;
    }

    private static void describe(PDDocument document, Pages pages) {
      document.getDocumentInformation().setTitle(pages.figure().title());
      document.getDocumentInformation().setSubject(pages.figure().description());
      document.getDocumentInformation().setCreator(FigureKind.CREATOR);
      document.setDocumentId(0L);
    }
  }

  /** Writes one PNG per page, on a white background, with resolution and title. */
  private static final class PngEncoder implements PageEncoder {
    static final int DOTS_PER_INCH = 300;
    private static final double SCALE = DOTS_PER_INCH / 72.0;
    private static final double METRES_PER_INCH = 0.0254;
    private static final String NATIVE_METADATA = "javax_imageio_png_1.0";

    @Override
    public byte[] encode(Pages pages, int page) throws IOException {
      BufferedImage image = paint(pages, page);
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
      try (ImageOutputStream output = new MemoryCacheImageOutputStream(bytes)) {
        writer.setOutput(output);
        IIOMetadata metadata = writer.getDefaultImageMetadata(ImageTypeSpecifier.createFromRenderedImage(image), null);
        metadata.mergeTree(NATIVE_METADATA, properties(pages));
        writer.write(new IIOImage(image, null, metadata));
      } finally {
        writer.dispose();
      }
      return bytes.toByteArray();
    }

    private static BufferedImage paint(Pages pages, int page) {
      int width = (int) Math.ceil(pages.widthPt() * SCALE);
      int height = (int) Math.ceil(pages.heightPt() * SCALE);
      BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
      Graphics2D canvas = image.createGraphics();
      try {
        canvas.setColor(Color.WHITE);
        canvas.fillRect(0, 0, width, height);
        canvas.scale(SCALE, SCALE);
        pages.draw(page, canvas);
      } finally {
        canvas.dispose();
      }
      return image;
    }

    private static IIOMetadataNode properties(Pages pages) {
      String dotsPerMetre = Long.toString(Math.round(DOTS_PER_INCH / METRES_PER_INCH));
      IIOMetadataNode resolution = new IIOMetadataNode("pHYs");
      resolution.setAttribute("pixelsPerUnitXAxis", dotsPerMetre);
      resolution.setAttribute("pixelsPerUnitYAxis", dotsPerMetre);
      resolution.setAttribute("unitSpecifier", "meter");
      IIOMetadataNode text = new IIOMetadataNode("tEXt");
      text.appendChild(entry("Title", pages.figure().title()));
      text.appendChild(entry("Description", pages.figure().description()));
      IIOMetadataNode root = new IIOMetadataNode(NATIVE_METADATA);
      root.appendChild(resolution);
      root.appendChild(text);
      return root;
    }

    private static IIOMetadataNode entry(String keyword, String value) {
      IIOMetadataNode entry = new IIOMetadataNode("tEXtEntry");
      entry.setAttribute("keyword", keyword);
      entry.setAttribute("value", value);
      return entry;
    }
  }

  /** Writes one SVG per page. Text is drawn as outlines, so that it looks the same on machines without the font. */
  private static final class SvgEncoder implements PageEncoder {
    private static final String NAMESPACE = "http://www.w3.org/2000/svg";

    @Override
    public byte[] encode(Pages pages, int page) throws IOException {
      Document document = emptyDocument();
      SVGGeneratorContext context = SVGGeneratorContext.createDefault(document);
      context.setComment(null);
      context.setGenericImageHandler(new SimpleImageHandler(new EmbeddedImages()));
      SVGGraphics2D canvas = new SVGGraphics2D(context, true);
      pages.draw(page, canvas);
      Element root = canvas.getRoot();
      setSize(root, pages);
      describe(root, pages);
      return serialize(root);
    }

    /** Embeds images. Batik itself needs another library to encode them. */
    private static final class EmbeddedImages extends ImageHandlerBase64Encoder {
      @Override
      public void encodeImage(RenderedImage image, OutputStream output) throws SVGGraphics2DIOException {
        try {
          ImageIO.write(image, "png", output);
        } catch (IOException e) {
          throw new SVGGraphics2DIOException("an image cannot be encoded", e);
        }
      }
    }

    /** Omits the document type that Batik would write, because XML parsers would download its definition. */
    private static byte[] serialize(Element root) throws IOException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try {
        TransformerFactory.newDefaultInstance().newTransformer().transform(new DOMSource(root), new StreamResult(bytes));
      } catch (TransformerException e) {
        throw new IOException(e);
      }
      return bytes.toByteArray();
    }

    private static Document emptyDocument() {
      try {
        DocumentBuilder builder = DocumentBuilderFactory.newDefaultNSInstance().newDocumentBuilder();
        return builder.getDOMImplementation().createDocument(NAMESPACE, "svg", null);
      } catch (ParserConfigurationException e) {
        throw new IllegalStateException("the JDK has no XML parser", e);
      }
    }

    private static void setSize(Element root, Pages pages) {
      root.setAttribute("width", pages.widthPt() + "pt");
      root.setAttribute("height", pages.heightPt() + "pt");
      root.setAttribute("viewBox", "0 0 " + pages.widthPt() + " " + pages.heightPt());
    }

    private static void describe(Element root, Pages pages) {
      Element title = root.getOwnerDocument().createElementNS(NAMESPACE, "title");
      title.setTextContent(pages.figure().title());
      Element description = root.getOwnerDocument().createElementNS(NAMESPACE, "desc");
      description.setTextContent(pages.figure().description());
      root.insertBefore(description, root.getFirstChild());
      root.insertBefore(title, description);
    }
  }
}
